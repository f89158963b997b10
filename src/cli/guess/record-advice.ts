// `kwire show` knows the names of record structures, so people try them with `encode` and `decode` too.
import { KwireError } from "../../core/error/index.ts";
import { findRecordPage } from "../../inspect/encodings/index.ts";
import type { MissingFeature } from "./missing-features.ts";
import type { GuessedCall } from "./read-guess.ts";

/** Says what to do instead, if a call was refused because it names a record structure in place of a message. */
export function adviseOnRecords(
  { command, operands: [name = "", version] }: GuessedCall,
  error: Error | undefined,
): Omit<MissingFeature, "call"> | undefined {
  const page = findRecordPage(name);
  if (!page || !(error instanceof KwireError) || error.code !== "unknown-message") return undefined;
  const olderMagic = page.magics.slice(0, -1).find((magic) => version === `${magic}` || version === `v${magic}`);
  const sample = olderMagic === undefined ? (page.partOf ?? page.name) : `${page.name} ${olderMagic}`;
  const limit = page.partOf ? `kwire only reads and writes a ${page.name} inside a whole ${page.partOf}. ` : "";
  if (command?.name() === "encode")
    return {
      text: `${limit}You can write a batch from JSON, without a name or a version. Save the output of this command as batch.json, edit it, and run \`kwire encode batch.json\`.`,
      commands: { [`show ${sample} --bytes | decode --json`]: "Print a batch as JSON." },
    };
  if (command?.name() === "decode")
    return {
      text: `${limit}Leave out the name and the version. \`kwire decode\` recognizes a batch by its bytes.`,
      commands: { [`show ${sample} --bytes | decode`]: "Decode an example." },
    };
  return undefined;
}
