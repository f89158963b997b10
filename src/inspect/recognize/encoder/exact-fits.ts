import { type Catalog, headerVersionOf } from "../../../core/catalog/index.ts";
import type { MessageLayout } from "../../../core/layout/index.ts";
import type { Pattern } from "../make-patterns.ts";
import { Meter } from "../meter.ts";
import { modelOf } from "../model.ts";
import type { Attempt } from "./attempt.ts";
import { RIGHT_ENCODER } from "./encoder.ts";
import { expectMessage, type MessageReading } from "./expected-message.ts";
import { type SearchTask, searchEncoders } from "./search.ts";
import { Skimmer } from "./skimmer.ts";
import type { Way } from "./way.ts";

/** Another message or version that the bytes are, without any mistake. */
export interface ExactFit {
  name: string;
  versions: number[];
  /** The price of its values. */
  bits: number;
}

/** Only so many of the messages that fit are priced. */
const MAX_PRICED = 4;

/** Finds the likeliest other version of the expected message that fits, and for a response the likeliest other API. */
export function findExactFits(
  catalog: Catalog,
  reading: MessageReading,
  task: SearchTask,
): Record<"version" | "api", ExactFit | undefined> {
  const { bytes, start, end, budget } = task;
  const { layout, headerParts } = expectMessage(catalog, reading);
  const api = catalog.apiOf(layout.schema);
  const [name, type] = api ? [catalog.api(api.apiKey).name, layout.schema.type] : [layout.name, "message"];
  const model = modelOf(catalog);
  const meter = new Meter(model, bytes, budget);
  const bodyStart = new Skimmer(bytes, RIGHT_ENCODER, budget).read(headerParts, start);
  const measure = (pattern: Pattern, hasOwnHeader: boolean): number => {
    // The pattern of a request begins after its API key and version.
    const at = hasOwnHeader ? start + (type === "request" ? 4 : 0) : bodyStart;
    if (at === undefined) return Infinity;
    const state = { next: hasOwnHeader ? 0 : pattern.body, at, bits: bytes.rawBits(0, at), left: [], classes: [] };
    return meter.read(pattern, state, { bits: Infinity, end }) && state.at === end ? state.bits : Infinity;
  };
  const findBest = (patterns: readonly Pattern[], hasOwnHeader: boolean): ExactFit | undefined => {
    const fitting = patterns
      .map((pattern) => ({ pattern, bits: measure(pattern, hasOwnHeader) + pattern.versions[0]![1] }))
      .filter(({ bits }) => bits < Infinity);
    const fits = fitting
      .sort((a, b) => a.bits - b.bits)
      .slice(0, MAX_PRICED)
      .flatMap(({ pattern }) => {
        const { parts } = expectMessage(catalog, changeReading(catalog, reading, pattern, hasOwnHeader));
        const [attempt] = searchEncoders({ ...task, parts }, { maxPrice: 0, allows: ({ flaw }) => !flaw }).attempts;
        const alike = fitting.filter(
          (other) => other.pattern.name === pattern.name && other.pattern.layout === pattern.layout,
        );
        const versions = alike
          .flatMap((other) => other.pattern.versions.map(([version]) => version))
          .sort((a, b) => a - b);
        return attempt ? { name: pattern.name, versions, bits: attempt.valueBits } : [];
      });
    // Of two that are about as good, the more common one stays first.
    return fits.find(({ bits }) => fits.every((other) => bits < other.bits + 1));
  };
  const patterns = model.patterns.filter((pattern) => pattern.type === type);
  const versions = patterns.filter(
    (pattern) => pattern.name === name && pattern.versions.every(([version]) => version !== reading.version),
  );
  const isFrame = reading.kind === "frame";
  return {
    version: (isFrame ? findBest(versions, true) : undefined) ?? findBest(versions, false),
    api:
      type === "response"
        ? findBest(
            patterns.filter((pattern) => pattern.name !== name),
            isFrame,
          )
        : undefined,
  };
}

function changeReading(
  catalog: Catalog,
  reading: MessageReading,
  { name, type, versions }: Pattern,
  hasOwnHeader: boolean,
): MessageReading {
  const [version] = versions[0]!;
  if (reading.kind === "message")
    return { ...reading, name: type === "message" ? name : catalog.api(name)[type].name, version };
  const headerVersion = hasOwnHeader
    ? headerVersionOf(catalog, catalog.api(name), reading.direction, version)
    : reading.headerVersion;
  return { ...reading, api: name, version, headerVersion };
}

/** Reads the bytes as an encoder wrote them that follows another version in every part. */
export function followVersion(
  task: SearchTask,
  { schema, flexible }: MessageLayout,
  version: number,
): Attempt | undefined {
  const hasOtherForm = schema.flexibleVersions.contains(version) !== flexible;
  const allows = ({ part, flaw, follows }: Way): boolean => {
    const { kind, owner, field, type } = part;
    if (owner.kind === "header") return !flaw || (kind === "tags" && follows !== undefined);
    const isWritten = field?.schema.versions.contains(version) && !field.schema.taggedVersions.contains(version);
    if (kind === "foreign") return isWritten === (flaw !== undefined);
    if (kind === "field" && !isWritten) return flaw?.kind === "missing";
    if (hasOtherForm && kind === "tags") return follows !== undefined;
    if (hasOtherForm && type && "length" in type) return flaw?.kind === "length" && follows !== undefined;
    return !flaw || flaw.kind === "not-nullable";
  };
  return searchEncoders(task, { maxPrice: Infinity, allows }).attempts.map((attempt) => ({
    ...attempt,
    encoder: { ...attempt.encoder, moves: [] },
  }))[0];
}
