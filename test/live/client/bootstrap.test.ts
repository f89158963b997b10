import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { connect } from "../../../src/live/client/index.ts";
import { kwire } from "../../cli/run.ts";
import { startExample, startServer } from "./brokers.ts";
import { temporaryFiles } from "./temporary-files.ts";

const { file } = temporaryFiles();

test("each command goes on to the first address that responds", async () => {
  using broker = await startExample();
  using proxy = await startServer((socket) => socket.end());
  const to = `127.0.0.1:1, ${proxy.to},${broker.to}`;
  for (const args of [
    ["--to", to],
    ["--config", file(`bootstrap.servers=${to}`)],
  ]) {
    expect(await kwire(["send", "Metadata", "--set", "topics=null", ...args])).toMatchObject({ code: 0, stderr: "" });
    expect((await kwire(["compat", ...args])).stdout).toContain(`${broker.to} has `);
  }
  await using connection = await connect({ to });
  expect(connection.apiVersions.errorCode).toBe(0);
});

test("test broker checks the broker that responds", async () => {
  using broker = await startExample();
  const junit = file("");
  const flags = ["--only", "bytes/Metadata", "--json", "--junit", junit];
  const { stdout } = await kwire(["test", "broker", "--to", `127.0.0.1:1,${broker.to}`, ...flags]);
  expect(JSON.parse(stdout).broker).toBe(broker.to);
  expect(readFileSync(junit, "utf8")).toContain("bytes/Metadata");
});

test("if no address works, the error names each", async () => {
  expect(await kwire(["send", "Metadata", "--to", "127.0.0.1:1,127.0.0.1:2"])).toEqual({
    code: 1,
    stdout: "",
    stderr: "cannot connect to 127.0.0.1:1: connection refused; cannot connect to 127.0.0.1:2: connection refused\n",
  });
});
