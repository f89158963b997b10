import * as today from "../../core/codec/index.ts";
import type { FieldLayout, MessageLayout } from "../../core/layout/index.ts";
import { faultsIn, kindOf, type NodeBudget, walk } from "../../core/trace/index.ts";
import { foundText } from "../../inspect/render/index.ts";
import { describedSpan, type SpanOptions, type Traced, withLimits } from "./described-span.ts";
import { nodeOf, type Span, spanOf } from "./span.ts";

export {
  /** @deprecated Import it from `kafka-wire/schema`. */
  type Codec,
  /** @deprecated Import it from `kafka-wire/schema`. */
  type CompileOptions,
  /** @deprecated Import it from `kafka-wire/schema`. */
  compile,
  /** @deprecated Internal, with no replacement. */
  type EncodeOptions,
  /** @deprecated Use `kwire generate ts`. */
  emitReader,
  /** @deprecated Use `kwire generate ts`. */
  emitWriter,
  /** @deprecated Use `encodeMessage` of `kafka-wire`. */
  encode,
  /** @deprecated Import it from `kafka-wire`. */
  fromJson,
  /** @deprecated Write `"bigint" | "number"`. */
  type Int64As,
  /** @deprecated Internal, with no replacement. */
  identifier,
  /** @deprecated Import it from `kafka-wire`. */
  type JsonValue,
  /** @deprecated Internal, with no replacement. */
  type LeftOut,
  /** @deprecated Internal, with no replacement. */
  type ReaderSourceOptions,
  /** @deprecated Internal, with no replacement. */
  type SourceTypes,
  /** @deprecated Internal, with no replacement. */
  setPath,
  /** @deprecated Import it from `kafka-wire`. */
  toJson,
  /** @deprecated Internal, with no replacement. */
  valuesEqual,
  /** @deprecated Internal, with no replacement. */
  type WriterSourceOptions,
} from "../../core/codec/index.ts";

/** @deprecated Use `Decoded` of `kafka-wire/schema`, which has a different form. */
export type Decoded = today.Decoded & Traced;
/** @deprecated Internal, with no replacement. */
export type FieldPlace = today.FieldPlace & { spans: NodeBudget };

type Opener = ((place: FieldPlace) => Span[] | undefined) | undefined;

/** @deprecated Use `DecodeOptions` of `kafka-wire/schema`, which has a different form. */
export interface DecodeOptions extends Omit<today.DecodeOptions, "openRecords" | "openBytes">, SpanOptions {
  label?: ((field: FieldLayout, value: boolean | number | bigint | string) => string | undefined) | undefined;
  openRecords?: Opener;
  openBytes?: Opener;
}

/** @deprecated Use `decode` of `kafka-wire/schema`, which has a different form. */
export function decode(layout: MessageLayout, bytes: Uint8Array, options: DecodeOptions = {}): Decoded {
  const [openRecords, openBytes] = [options.openRecords, options.openBytes].map(
    (open) => open && ((place: today.FieldPlace) => open({ ...place, spans: place.budget })?.map(nodeOf)),
  );
  const decoded = today.decode(layout, bytes, {
    ...withLimits(options),
    openRecords,
    openBytes,
  } as today.DecodeOptions);
  const span = describedSpan(decoded.root, { isSample: options.sample });
  walk(decoded.root, (node) => {
    const { of, value } = node;
    if (of.kind === "field" && kindOf(node) === "value" && value !== undefined && typeof value !== "object")
      spanOf(node).label ??= options.label?.(of, value);
  });
  return { ...decoded, span, warnings: faultsIn(decoded.root, decoded.error).map(foundText) };
}
