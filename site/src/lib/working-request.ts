import type { Api, Catalog } from "../../../src/core/catalog/index.ts";
import { formatJson, type JsonValue, valuesEqual } from "../../../src/core/codec/index.ts";
import {
  type FieldLayout,
  type MessageLayout,
  type StructLayout,
  type StructValue,
  structOf,
  type Value,
} from "../../../src/core/layout/index.ts";
import { decodeRequest, encodeFrame, frameSpecimen } from "../../../src/core/protocol/index.ts";
import { joinPath } from "../../../src/core/trace/index.ts";
import { toHex, ZERO_UUID } from "../../../src/core/wire/index.ts";
import { chooseCarefulValue, completeRequest, REQUIRED } from "../../../src/inspect/edit/index.ts";
import type { WorkingRequest } from "../send/sample-notes.ts";
import { toWorkbenchFragment } from "./bytes-fragment.ts";

const ZEROS: readonly unknown[] = ["", ZERO_UUID, 0, 0n];

/** A field of a sample, and the struct that has it. */
interface SampleField {
  field: FieldLayout;
  struct: StructValue;
  path: string;
  value: Value;
  /** Whether `kwire send` would fill it in. */
  hasCarefulValue: boolean;
}

/**
 * Returns what a page's Send button sends: the smallest sample, with the values that `kwire send` gives to unset fields.
 * Returns undefined if that is the sample itself, and it has no placeholder.
 */
export function workingRequest(catalog: Catalog, api: Api, version: number): WorkingRequest | undefined {
  const layout = catalog.layout(api.request.name, version);
  const request = decodeRequest(catalog, frameSpecimen(catalog, api, "request", version).bytes);
  const fields = listSampleFields(layout, layout.struct, request.body, "");
  const replaced = fields.filter(({ hasCarefulValue }) => hasCarefulValue);
  for (const { struct, field } of replaced) delete struct[field.key];
  completeRequest(layout, request.body);
  const changes = replaced
    .filter(({ struct, field, value }) => !valuesEqual(struct[field.key] as Value, value))
    .map(({ struct, field }) => `${field.key}=${formatJson(struct[field.key] as JsonValue)}`);
  const placeholders = fields.filter(isPlaceholder).map(({ path }) => path);
  if (changes.length + placeholders.length === 0) return undefined;
  const bytes = encodeFrame(catalog, request);
  const subject = { kind: "frame", api: api.name, version, direction: "request", sizePrefix: true } as const;
  return { hex: toHex(bytes), share: toWorkbenchFragment(subject, bytes), changes, placeholders };
}

/** Lists the fields at all depths, apart from those inside a field that has a careful value. */
function listSampleFields(
  message: MessageLayout,
  layout: StructLayout,
  struct: StructValue,
  parentPath: string,
): SampleField[] {
  return layout.fields.flatMap((field) => {
    const path = joinPath(parentPath, field.key);
    const value = struct[field.key] as Value;
    const careful = chooseCarefulValue(message, field, {});
    const hasCarefulValue = careful !== undefined && careful !== REQUIRED;
    const inner = structOf(field.type);
    if (hasCarefulValue || !inner) return { field, struct, path, value, hasCarefulValue };
    // A sample's array has one element.
    if (Array.isArray(value)) return listSampleFields(message, inner, value[0] as StructValue, `${path}[0]`);
    return listSampleFields(message, inner, value as StructValue, path);
  });
}

function isPlaceholder({ value, hasCarefulValue }: SampleField): boolean {
  const [first] = [value].flat();
  const isEmpty = first instanceof Uint8Array ? first.length === 0 : ZEROS.includes(first);
  return isEmpty && !hasCarefulValue;
}
