// A Schema Registry for tests. It runs as its own process, because kwire blocks while it waits for a schema.
import { fork } from "node:child_process";
import { once } from "node:events";
import { onTestFinished } from "vitest";

/** What the stub has, and how it behaves. */
export interface StubOptions {
  /** A schema has `schema`, and may have `schemaType`, `references`, `id`, `guid`, `subject` and `version`. A subject may have a context. */
  schemas?: Record<string, unknown>[];
  /** The header that it expects. */
  authorization?: string;
  tls?: { cert: string; key: string };
  delayMs?: number;
  /** The statuses of the first responses. */
  failures?: number[];
  /** Whether it leaves out the subject of a schema that it finds by its ID, as older registries do. */
  isOld?: boolean;
  /** The response to every request. */
  fixed?: { status: number; body: string; headers?: Record<string, string> };
}

/** Starts a stub that ends with the test. `requests` returns the paths that it was asked for. */
export async function startRegistry(options: StubOptions): Promise<{ url: string; requests(): Promise<string[]> }> {
  const child = fork(new URL("stub-server.ts", import.meta.url), { execArgv: [] });
  onTestFinished(() => void child.kill());
  child.send(options);
  const [url] = await once(child, "message");
  return {
    url,
    async requests() {
      child.send("requests");
      return (await once(child, "message"))[0];
    },
  };
}
