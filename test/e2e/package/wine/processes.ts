import type { ChildProcessWithoutNullStreams } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import type { Readable } from "node:stream";
import { text } from "node:stream/consumers";

/** What a process printed, and its exit code. */
export interface Result {
  code: number | null;
  stdout: string;
  stderr: string;
}

/** Gives a process its input, and waits for its end. */
export async function resultOf(child: ChildProcessWithoutNullStreams, input?: Uint8Array): Promise<Result> {
  child.stdin.end(input);
  const [stdout, stderr, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "close")]);
  return { code, stdout, stderr };
}

/**
 * Waits until a server prints a pattern, and returns the match. The stream can still be read by others.
 * @throws Error with the output if it ends before that
 */
export function printed(output: Readable, pattern: RegExp): Promise<string> {
  let seen = "";
  return new Promise((resolve, reject) => {
    output.on("data", (chunk) => {
      seen += chunk;
      const match = pattern.exec(seen);
      if (match) resolve(match[0]);
    });
    output.on("end", () => reject(new Error(`expected ${pattern}, got ${JSON.stringify(seen)}`)));
  });
}

/** Returns a port on loopback that was free a moment ago. */
export async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}
