import * as today from "../../core/codec/index.ts";
import type { FieldLayout, MessageLayout } from "../../core/layout/index.ts";
import { faultsIn, kindOf, type NodeBudget, walk } from "../../core/trace/index.ts";
import { foundText } from "../../inspect/render/index.ts";
import { describedSpan, type SpanOptions, type Traced, withLimits } from "./described-span.ts";
import { nodeOf, type Span, spanOf } from "./span.ts";

/** @deprecated See docs/upgrading.md. */
export {
  type Codec,
  type CompileOptions,
  compile,
  type EncodeOptions,
  emitReader,
  emitWriter,
  encode,
  fromJson,
  type Int64As,
  identifier,
  type JsonValue,
  type LeftOut,
  type ReaderSourceOptions,
  type SourceTypes,
  setPath,
  toJson,
  valuesEqual,
  type WriterSourceOptions,
} from "../../core/codec/index.ts";

/** @deprecated Import it from `kafka-wire/schema`. */
export type Decoded = today.Decoded & Traced;
/** @deprecated See docs/upgrading.md. */
export type FieldPlace = today.FieldPlace & { spans: NodeBudget };

type Opener = ((place: FieldPlace) => Span[] | undefined) | undefined;

/** @deprecated Import it from `kafka-wire/schema`. */
export interface DecodeOptions extends Omit<today.DecodeOptions, "openRecords" | "openBytes">, SpanOptions {
  label?: ((field: FieldLayout, value: boolean | number | bigint | string) => string | undefined) | undefined;
  openRecords?: Opener;
  openBytes?: Opener;
}

/** @deprecated Import it from `kafka-wire/schema`. */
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
