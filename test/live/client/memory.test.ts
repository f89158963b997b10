import { spawn } from "node:child_process";
import { once } from "node:events";
import { expect, test } from "vitest";
import { responses } from "../../../src/core/messages/index.ts";
import { MAIN } from "../../built.ts";
import { PRINT_PEAK, readPeakBytes } from "../../peak-memory.ts";
import { startScripted } from "./brokers.ts";
import { temporaryFiles } from "./temporary-files.ts";

const { file } = temporaryFiles();
const CAPPED = [process.execPath, "--max-old-space-size=256", ...PRINT_PEAK, MAIN];

async function expectRefusal([command, ...args]: string[], exitCode: number, reason: string): Promise<void> {
  const child = spawn(command!, args);
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (output += chunk));
  const [code] = await once(child, "close");
  expect(output).toContain(reason);
  expect(code).toBe(exitCode);
  expect(readPeakBytes(output)).toBeLessThan(600e6);
}

/** Starts a broker whose ApiVersions v4 has 14 million APIs. */
function startHuge() {
  const frame = Buffer.alloc(98_000_020);
  frame.writeInt32BE(frame.length - 4);
  frame.writeInt32BE(1, 4);
  frame.set([0x81, 0xbf, 0xd6, 0x06], 10);
  return startScripted(() => frame);
}

test.each([
  ["compat", "1 MiB"],
  ["test broker", "64 KiB"],
])("%s refuses an ApiVersions response of 98 MB", async (command, limit) => {
  using huge = await startHuge();
  await expectRefusal(
    [...CAPPED, ...command.split(" "), "--to", huge.to],
    1,
    `expected an ApiVersions response of at most ${limit}`,
  );
});

test("so are 20 of them at once, from advertised addresses", async () => {
  using huge = await startHuge();
  const port = Number(huge.to.split(":")[1]);
  const brokers = Array.from({ length: 20 }, (_, nodeId) => ({ nodeId, host: "127.0.0.1", port }));
  using broker = await startScripted((request) =>
    request.is("Metadata")
      ? responses.Metadata(0).encodeFrame(request, { brokers })
      : responses.ApiVersions(4).encodeFrame(request, { apiKeys: [{ apiKey: 3, minVersion: 0, maxVersion: 0 }] }),
  );
  await expectRefusal([...CAPPED, "compat", "--to", broker.to], 3, "more than 1 MiB");
});

test.skipIf(process.platform === "win32")("--config stops reading an endless pipe", async () => {
  const command = ["sh", "-c", 'yes a=b | "$@"', "sh", ...CAPPED, "send", "Metadata", "--config", "/dev/stdin"];
  await expectRefusal(command, 1, "expected a file of at most 4 MiB");
});

test("--config refuses millions of lines", async () => {
  await expectRefusal([...CAPPED, "send", "Metadata", "--config", file("a\n".repeat(2e6))], 1, "at most 100,000 lines");
});
