import type { DecodedFrame } from "../../core/protocol/index.ts";
import type { Finding } from "../../core/trace/index.ts";
import type { DecodedBytes, Reading } from "../explanation/index.ts";

/** Bytes that don't decode, or that have broken batches. */
export interface MalformedBytes {
  bytes: Uint8Array;
  /** What they should be. */
  reading: Reading;
  /** Who says so. */
  source: "header" | "request" | "user";
  /** The right bytes, if kwire has given the encoder its values. */
  intended?: Uint8Array;
  /** It is the same for bytes that fail in the same way, at the same field of the same version. */
  cause: string;
}

/** The other findings are about bytes that Kafka reads. */
const BREAKING_FINDINGS: readonly Finding["code"][] = [
  "error",
  "wrong-crc",
  "wrong-last-offset-delta",
  "wrong-lz4-checksum",
  "wrong-tag-size",
];

/** Returns what a search for mistakes needs. Undefined if the bytes are valid, or only too large. */
export function toMalformed(
  input: Omit<MalformedBytes, "cause">,
  { error, findings }: Pick<DecodedBytes, "error" | "findings">,
): MalformedBytes | undefined {
  const found = findings.find(({ finding }) => BREAKING_FINDINGS.includes(finding.code));
  const symptom = error ? `${error.code} ${error.path}` : found && `${found.finding.code} ${found.path}`;
  if (!symptom || error?.code === "limit") return undefined;
  return { ...input, cause: `${JSON.stringify(input.reading)} ${symptom.replace(/\[\d+\]/g, "")}` };
}

/** Like {@link toMalformed}, for a frame whose version is that of a request's header. */
export function toMalformedFrame(
  frame: DecodedFrame,
  bytes: Uint8Array,
  sizePrefix = true,
): MalformedBytes | undefined {
  const { api, direction, version, headerVersion } = frame;
  const reading: Reading = { kind: "frame", api: api.name, direction, version, headerVersion, sizePrefix };
  return toMalformed({ bytes, reading, source: direction === "request" ? "header" : "request" }, frame);
}
