import { rmSync } from "node:fs";
import { expect, onTestFinished, test, vi } from "vitest";
import { NEWEST_RELEASE } from "../../../scripts/catalog/releases.ts";
import { longTest } from "../../long.ts";
import { GuideReader } from "../package/guides/follow-guide.ts";
import { installPackage, outputOf, ROOT } from "../package/packed.ts";
import { prepareThreeNodes } from "./three-nodes.ts";

const LIMIT_MS = 900_000;

/** Installs kwire in a new folder, and sets the variables of `start-kafka-node`. */
async function prepareProject(): Promise<{ folder: string; ports: number[] }> {
  const folder = await installPackage([], ROOT);
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const variables = await prepareThreeNodes(folder, NEWEST_RELEASE.jars);
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
  return { folder, ports: [0, 1, 2].map((index) => Number(variables.FIRST_PORT) + index) };
}

test("three nodes of Kafka lose nothing if a leader is killed", { timeout: LIMIT_MS }, async () => {
  const { folder, ports } = await prepareProject();
  const addresses = ports.map((port) => `127.0.0.1:${port}`).join();
  const flags = ["--allow-changes", "--only", "kill"];
  const nodeCommand = ["node_modules/kafka-wire/examples/start-kafka-node", "{n}"];
  const words = ["--no-install", "kafka-wire", "test", "cluster", addresses, ...flags, "--", ...nodeCommand];
  expect(await outputOf("npx", words, { cwd: folder })).toContain("Your cluster of 3 nodes loses nothing in 7 checks.");
});

longTest(
  "three nodes of Kafka pass every check, and lose records with unclean elections, as the guide says",
  { timeout: LIMIT_MS },
  async () => {
    const { folder, ports } = await prepareProject();
    const portsByShownPort = Object.fromEntries(ports.map((port, index) => [9092 + index, `${port}`]));
    expect(await new GuideReader(folder, portsByShownPort).follow("docs/test-a-cluster.md")).toBe(4);
  },
);
