import type { Doc } from "kafka-wire/internal/edit";
import { toHex } from "kafka-wire/internal/wire";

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
