import type { Catalog, Direction } from "../../core/catalog/index.ts";
import { type ByteEdit, editedBytes } from "../../core/wire/index.ts";
import type * as today from "../../inspect/recognize/index.ts";
import { explain as explainToday } from "../../troubleshoot/explain/index.ts";
import { decodeFrame, decodeMessage } from "./decoders.ts";
import { type Traced, traced } from "./described-span.ts";
import { createSpan, shiftSpan } from "./trace.ts";

export {
  /** @deprecated Internal, with no replacement. */
  type Foreign,
  /** @deprecated Use `explain` of `kafka-wire`. */
  recognizeForeign,
} from "../../core/conversation/index.ts";
export type {
  /** @deprecated Use the `edits` of a `Fix` of `kafka-wire`. */
  ByteEdit,
} from "../../core/wire/index.ts";

/** @deprecated Use `Expected` of `kafka-wire`. */
export type Hints = Omit<today.Expected, "name"> & { api?: string | undefined };
/** @deprecated Use the `certainty` of a `Verdict` of `kafka-wire`. */
export type Certainty = "told" | "fits" | "one-of-several" | "almost" | "no";
/** @deprecated Use the `kind` of a `Verdict` of `kafka-wire`. */
export type VerdictKind = today.VerdictKind | "request-log";
/** @deprecated Use the `decoded` of a `Verdict` of `kafka-wire`. */
export type DecodedBytes = Pick<today.DecodedBytes, "bytes" | "error"> & Traced;
/** @deprecated Use `Fix` of `kafka-wire`. */
export type Repair = { what: string; fitsAs: string; edits: ByteEdit[]; as?: Reading };

/** @deprecated Use `Reading` of `kafka-wire`, which has a different form. */
export interface Reading {
  api: string;
  direction: Direction;
  version: number;
  sizePrefix: boolean;
  headerVersion: number | undefined;
  lead: number;
}

/** @deprecated Use `Verdict` of `kafka-wire`, which has a different form. */
export interface Verdict {
  kind: VerdictKind;
  certainty: Certainty;
  title: string;
  why: string[];
  advice: string[];
  repairs: Repair[];
  reading?: Reading;
  versions?: number[];
  message?: { name: string; version: number; stored: boolean };
  decoded?: DecodedBytes;
}

/** @deprecated Use `Explanation` of `kafka-wire`, which has a different form. */
export interface Explanation {
  dress: string | undefined;
  notes: string[];
  bytes: Uint8Array | undefined;
  verdicts: Verdict[];
  frames: { start: number; end: number; verdicts: Verdict[] }[];
}

const CERTAINTIES = { certain: "told", likely: "fits", possible: "one-of-several", unknown: "no" } as const;

/** @deprecated Use `explain` of `kafka-wire`, which has a different form. */
export function explain(catalog: Catalog, input: string | Uint8Array, { api, ...hints }: Hints = {}): Explanation {
  const as = (api ?? hints.version ?? hints.direction) === undefined ? undefined : { ...hints, name: api };
  const { format, notes, bytes, verdicts, frames } = explainToday(catalog, input, { as });
  const convert = (verdict: today.Verdict): Verdict => verdictOf(catalog, verdict);
  return {
    dress: format,
    notes: [...notes],
    bytes,
    verdicts: verdicts.map(convert),
    frames: frames.map((frame) => ({ ...frame, verdicts: frame.verdicts.map(convert) })),
  };
}

function verdictOf(catalog: Catalog, verdict: today.Verdict): Verdict {
  const { kind, certainty, title, faults, why, advice, fix, reading, versions, decoded } = verdict;
  return {
    kind,
    certainty: faults.length > 0 && certainty !== "unknown" ? "almost" : CERTAINTIES[certainty],
    title,
    why: [...why, ...faults],
    advice: [...advice],
    repairs: fix ? [{ what: fix.text, fitsAs: title, edits: [...fix.edits] }] : [],
    ...(reading && subjectOf(catalog, reading)),
    ...(versions && { versions: [...versions] }),
    ...(decoded && { decoded: traced(decoded, { catalog }) }),
  };
}

function subjectOf(catalog: Catalog, reading: today.Reading): Pick<Verdict, "reading" | "message"> {
  if (reading.kind === "records") return {};
  if (reading.kind === "frame") return { reading: { ...reading, lead: 0 } };
  const { name, version, stored } = reading;
  const schema = catalog.message(name);
  const api = catalog.apiOf(schema)?.name;
  if (api === undefined) return { message: { name, version, stored } };
  const direction = schema.type as Direction;
  return { reading: { api, direction, version, sizePrefix: false, headerVersion: undefined, lead: 0 } };
}

/** @deprecated Use the `decoded` of a verdict. */
export function decodeReading(catalog: Catalog, reading: Reading, bytes: Uint8Array): DecodedBytes {
  const { direction, version, headerVersion, sizePrefix, lead } = reading;
  const api = catalog.api(reading.api);
  const { span, warnings, error } =
    headerVersion === undefined
      ? decodeMessage(catalog, catalog.bodyLayout(api, direction, version), bytes.subarray(lead))
      : decodeFrame(catalog, api, direction, version, bytes, { sizePrefix, headerVersion });
  if (headerVersion === undefined && lead > 0) {
    shiftSpan(span, lead);
    span.start = 0;
    span.children.unshift({ ...createSpan("header", "tagged_fields", "", 0), end: lead, value: bytes[0] });
  }
  return { bytes, span, warnings, error };
}

/** @deprecated Use the `title` of a verdict. */
export function readingTitle({ api, direction, version }: Reading, versions: readonly number[] = [version]): string {
  const sorted = versions.toSorted((a, b) => a - b);
  const isRun = sorted.length > 2 && sorted.every((own, i) => own === sorted[0]! + i);
  return `${api} ${direction} v${isRun ? `${sorted[0]} to v${sorted.at(-1)}` : sorted.join(", v")}`;
}

/** @deprecated Use `applyFix` of `kafka-wire`. */
export function applyEdit(bytes: Uint8Array, edit: ByteEdit): Uint8Array {
  return editedBytes(bytes, [edit]);
}
