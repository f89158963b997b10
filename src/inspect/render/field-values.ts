import type { Catalog } from "../../core/catalog/index.ts";
import type { Specimen } from "../../core/protocol/index.ts";
import { readBatches } from "../../core/records/index.ts";
import { kindOf, type Node, typeOfValue } from "../../core/trace/index.ts";
import { errorCodesOf, isError } from "./error-codes.ts";
import { listVersionFields, renderFieldList, type VersionField } from "./field-list.ts";
import { bytesCount, readingOf } from "./reading.ts";
import { valuePaths } from "./value-paths.ts";
import { bareText, counted, labelText } from "./words/index.ts";

const MAX_LISTED_ELEMENTS = 3;
/** Names that only say "no value", such as INVALID_OFFSET for -1. Next to a real error, they look like more errors. */
const UNSET_LABEL = /^(?:INVALID|NO|UNINITIALIZED|UNKNOWN)_|_OMITTED$/;

/** Writes the fields of samples with their values, in the order of their bytes. */
export function renderFieldValues(catalog: Catalog, specimens: readonly Specimen[]): string {
  const lists = specimens.map((sample) => renderFieldList(catalog, sample.layout, listFieldValues(catalog, sample)));
  return `${lists.join("\n\n")}\n`;
}

/**
 * Lists the fields of a sample with their values. An array of structs shows one element: the first that has an
 * error, or else its first. Fields are dropped if their array is empty or null, or their struct is null or not sent.
 * Like a tree, it doesn't hide secrets, so don't use it for captured traffic.
 */
export function listFieldValues(catalog: Catalog, { layout, root }: Specimen): VersionField[] {
  const paths = valuePaths(root);
  const addValue = (entry: VersionField, struct: Node): VersionField => {
    const node = listFieldNodes(struct).find(({ of }) => of === entry.field);
    if (!node) return { ...entry, value: { text: "not sent" }, fields: [] };
    const label = labelText(node, struct, catalog);
    const value = {
      text: describeValue(node),
      label: isError(node) || !UNSET_LABEL.test(label ?? "") ? label : undefined,
      path: paths.get(node),
      isError: isError(node),
    };
    const inner = kindOf(node) === "array" ? findShownElement(node) : node;
    if (!inner || inner.value === null) return { ...entry, value, fields: [] };
    return { ...entry, value, fields: entry.fields.map((child) => addValue(child, inner)) };
  };
  const body = root.children.find((child) => kindOf(child) === "body")!;
  return listVersionFields(catalog, layout.name, layout.version).map((entry) => addValue(entry, body));
}

/** Lists the fields of a struct, including the tagged ones, or the elements of an array. */
function listFieldNodes({ children }: Node): Node[] {
  return children.flatMap((child) => (child.of.kind === "field" ? child : listFieldNodes(child)));
}

function findShownElement(array: Node): Node | undefined {
  const elements = listFieldNodes(array);
  return elements.find((element) => errorCodesOf(element)) ?? elements[0];
}

function describeValue(node: Node): string {
  const { value } = node;
  const { kind } = typeOfValue(node)!;
  if (value === null) return "null";
  if (kind === "struct") return "";
  if (kind === "array") return describeArray(node);
  if (kind === "uuid") return readingOf(node, undefined)[1];
  if (!(value instanceof Uint8Array)) return bareText(node)!;
  if (value.length === 0) return "empty";
  if (kind === "bytes") return bytesCount(value.length);
  const records = readBatches(value).batches.flatMap((batch) => batch.records ?? []);
  return `${counted(records.length, "record")}, ${bytesCount(value.length)}`;
}

function describeArray(array: Node): string {
  const shown = findShownElement(array);
  if (!shown) return "empty";
  const elements = listFieldNodes(array);
  const count = counted(elements.length, "element");
  if (kindOf(shown) === "struct") return elements.length === 1 ? count : `${count}, showing [${shown.index}]`;
  const listed = elements.slice(0, MAX_LISTED_ELEMENTS).map(describeValue);
  return `${count}: ${listed.join(", ")}${elements.length > listed.length ? ", …" : ""}`;
}
