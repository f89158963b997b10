import { rmSync } from "node:fs";
import { expect, onTestFinished, test, vi } from "vitest";
import { GuideReader } from "../package/guides/follow-guide.ts";
import { installPackage, ROOT } from "../package/packed.ts";
import { prepareThreeNodes } from "./three-nodes.ts";

test("three nodes of Kafka pass every check, and lose records with unclean elections, as the guide says", async () => {
  const folder = await installPackage([], ROOT);
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const variables = await prepareThreeNodes(folder, "4.4.0");
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
  const ports = Object.fromEntries([0, 1, 2].map((index) => [9092 + index, `${Number(variables.FIRST_PORT) + index}`]));
  expect(await new GuideReader(folder, ports).follow("docs/test-a-cluster.md")).toBe(4);
}, 900_000);
