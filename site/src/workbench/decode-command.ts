import { toHex } from "../../../src/core/wire/index.ts";
import type { Doc } from "../../../src/inspect/edit/index.ts";

/** Returns the shell command that decodes a message. */
export function formatDecodeCommand({ subject, bytes }: Doc): string {
  const words =
    subject.kind === "records"
      ? ["--records"]
      : subject.kind === "message"
        ? [subject.name, String(subject.version), ...(subject.stored ? [] : ["--body"])]
        : [
            subject.api,
            String(subject.version),
            ...(subject.direction === "response" ? ["--response"] : []),
            ...(subject.sizePrefix ? [] : ["--no-size-prefix"]),
          ];
  return `echo ${toHex(bytes)} | kwire decode ${words.join(" ")}`;
}
