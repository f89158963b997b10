import type { CaptureFile } from "../../../traffic/dissect/index.ts";
import { limitZeros } from "../../io/endless-zeros.ts";
import { expectKind } from "../../io/file-kind.ts";
import { findInputSize, STANDARD_INPUT } from "../../io/input.ts";
import { readChunks } from "../../io/read-chunks.ts";
import type { Terminal } from "../../io/terminal.ts";

/** Describes a path, or `-`, for reading. A file that can't be opened fails when it is read. */
export function captureFile(terminal: Terminal, name: string, read: typeof readChunks = readChunks): CaptureFile {
  const size = name === "-" ? undefined : findInputSize(terminal, name);
  const location = name === "-" ? STANDARD_INPUT : name;
  return {
    name: location,
    isPipe: size === undefined,
    size: () => size ?? 0,
    async *chunks() {
      let isFirst = true;
      const chunks = read(terminal, name, "a capture");
      for await (const chunk of size === undefined ? limitZeros(chunks, location) : chunks) {
        if (isFirst) expectKind(chunk, name, ["capture", "compressed"]);
        isFirst = false;
        yield chunk;
      }
    },
  };
}
