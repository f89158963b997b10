import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll } from "vitest";
import { startExample, type TestBroker } from "./brokers.ts";

/** Starts the example broker and creates a folder. Both last until the tests of the calling file have ended. */
export async function exampleFixture(): Promise<{ broker: TestBroker; folder: string }> {
  const broker = await startExample();
  const folder = mkdtempSync(join(tmpdir(), "kwire-test-"));
  afterAll(() => {
    broker[Symbol.dispose]();
    rmSync(folder, { recursive: true });
  });
  return { broker, folder };
}
