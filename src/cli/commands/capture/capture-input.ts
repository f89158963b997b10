import { statSync } from "node:fs";
import type { CaptureFile } from "../../../traffic/dissect/index.ts";
import { expectKind } from "../../io/file-kind.ts";
import { STANDARD_INPUT } from "../../io/input.ts";
import { readChunks } from "../../io/read-chunks.ts";
import type { Terminal } from "../../io/terminal.ts";

/** Describes a path, or `-`, for reading. A file that can't be opened fails when it is read. */
export function captureFile(terminal: Terminal, name: string, read: typeof readChunks = readChunks): CaptureFile {
  const size = name === "-" ? undefined : sizeOf(name);
  return {
    name: name === "-" ? STANDARD_INPUT : name,
    isPipe: size === undefined,
    size: () => size ?? 0,
    async *chunks() {
      let isFirst = true;
      for await (const chunk of read(terminal, name, "a capture")) {
        if (isFirst) expectKind(chunk, name, ["capture", "compressed"]);
        isFirst = false;
        yield chunk;
      }
    },
  };
}

/** Returns undefined for a named pipe or a device. */
function sizeOf(path: string): number | undefined {
  try {
    const stats = statSync(path);
    return stats.isFile() || stats.isDirectory() ? stats.size : undefined;
  } catch {
    return 0;
  }
}
