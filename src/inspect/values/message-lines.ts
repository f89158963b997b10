import type { Catalog } from "../../core/catalog/index.ts";
import { type PayloadSchemas, type RecordContent, type Side, topicIn } from "../../core/payload/index.ts";
import { BATCH, MESSAGE, RECORD, RECORD_HEADER } from "../../core/records/index.ts";
import { amountOf } from "../../core/text/index.ts";
import { hasPayload, keyOf, kindOf, type Node, type Part } from "../../core/trace/index.ts";
import { type Place, partsOf, placeAt, rootOf, type View } from "../edit/index.ts";
import { labelText, nameOf, readingOf, summaryOf } from "../render/index.ts";
import { headerLine, payloadLine } from "./payload-line.ts";
import type { ValueLine } from "./value-line.ts";

/** Returns the name of a topic by its ID, if the capture has it. */
export type TopicNameOf = (id: string) => string | undefined;

/** Finds the place of a line. That takes too long to do it for each line of a large value. */
export type PlaceOf = () => Place;

type Line = ValueLine<PlaceOf>;

interface LineOptions {
  selected?: Place | undefined;
  payloads?: PayloadSchemas | undefined;
  topicNameOf?: TopicNameOf;
}

/** The elements of a shorter array need no line around them. */
const FEW_ELEMENTS = 8;
/** A list of numbers or names fits on a line up to this length. */
const MAX_INLINE = 32;
/** These nodes have parts, but no meaning of their own. */
const WRAPPERS: ReadonlySet<string> = new Set(["bytes", "body", "records", "tagged-fields", "tagged-field"]);
const FRAMING: ReadonlySet<string> = new Set(["frame", "prefix", "length", "presence", "tag", "size"]);
/** A record's own line has its offset and its time. */
const IN_RECORD_LINE: ReadonlySet<Part> = new Set([RECORD.attributes, RECORD.timestampDelta, RECORD.offsetDelta]);

const SIDES: ReadonlyMap<Part, Side> = new Map<Part, Side>([
  [RECORD.key, "key"],
  [RECORD.value, "value"],
  [MESSAGE.key, "key"],
  [MESSAGE.value, "value"],
]);

/** Makes the lines for the values of a message. It leaves out lengths, sizes and empty tags. */
export class MessageLines {
  /** The selected node, and those around it. */
  readonly #path = new Set<Node>();
  readonly #catalog: Catalog;
  readonly #view: View;
  readonly #payloads: PayloadSchemas | undefined;
  readonly #topicNameOf: TopicNameOf;

  constructor(catalog: Catalog, view: View, { selected, payloads, topicNameOf = () => undefined }: LineOptions = {}) {
    this.#catalog = catalog;
    this.#payloads = payloads;
    this.#topicNameOf = topicNameOf;
    this.#view = view;
    for (let place = selected; place; place = place.parent ?? place.inside) this.#path.add(place.node);
  }

  /** The outermost lines. The header comes last. */
  get lines(): Line[] {
    const parts = partsOf(rootOf(this.#view));
    const isHeader = ({ node }: Place): boolean => kindOf(node) === "header";
    return this.#linesIn([...parts.filter((part) => !isHeader(part)), ...parts.filter(isHeader)]);
  }

  #linesIn(places: readonly Place[]): Line[] {
    return places.flatMap((place) => this.#linesOf(place));
  }

  #linesOf(place: Place): Line | Line[] {
    const { node } = place;
    const kind = kindOf(node);
    const isDerived = "derived" in node.of && node.of.derived;
    if (FRAMING.has(kind) || IN_RECORD_LINE.has(node.of) || (isDerived && !this.#path.has(node))) return [];
    if (kind === "array") return this.#arrayLines(place);
    if (kind === "record-batch" && node.children.some(({ of }) => of === BATCH.magic)) return this.#batchLine(place);
    if (node.children[0]?.of === RECORD_HEADER.key) return this.#headerLine(place);
    // The keys and values of Kafka's own topics have a schema in the catalogue, and a compressed message has messages.
    const isContent = SIDES.has(node.of) && !node.notes?.inner && (node.children.length === 0 || hasPayload(node));
    if (isContent) return this.#contentLine(place);
    const parts = partsOf(place);
    if (WRAPPERS.has(kind) && node.value !== null) return this.#linesIn(parts);
    if (parts.length === 0 || node.value === null) return this.#valueLine(place);
    return {
      ...this.#lineOf(place, ""),
      remark: kind === "record" ? this.#recordRemark(node) : undefined,
      closedText: () => summaryOf(node),
      isClosedAtFirst: kind === "header",
      parts: () => this.#linesIn(parts),
    };
  }

  #lineOf(place: Place, text: string): Line {
    const { node, parent } = place;
    const name =
      node.index >= 0 && parent && kindOf(node) === "struct" ? nameOf(parent.node) + keyOf(node) : nameOf(node);
    return { target: () => place, name, text, leadsToSelected: this.#path.has(node) };
  }

  #valueLine(place: Place): Line {
    const { node, parent } = place;
    const [, text] = readingOf(node, parent?.node);
    const line = this.#lineOf(place, text);
    if (keyOf(node) === "topicId") return { ...line, remark: this.#topicNameOf(text) };
    // Their text is their meaning already.
    if (node.value instanceof Uint8Array || /crc|timestamp$/.test(nameOf(node))) return line;
    return { ...line, remark: labelText(node, parent?.node, this.#catalog) };
  }

  /** The records of a request have no offsets yet. */
  #recordRemark(record: Node): string {
    const { subject } = this.#view.doc;
    const isSent = subject.kind === "frame" && subject.direction === "request";
    const parts: Part[] = isSent ? [RECORD.timestampDelta] : [RECORD.offsetDelta, RECORD.timestampDelta];
    const nodes = parts.flatMap((part) => record.children.find(({ of }) => of === part) ?? []);
    return nodes.flatMap((node) => labelText(node, record) ?? []).join(", ");
  }

  #arrayLines(place: Place): Line | Line[] {
    const { node } = place;
    const elements = partsOf(place).filter((part) => part.node.index >= 0);
    if (node.value === null) return this.#lineOf(place, "null");
    if (elements.length === 0) return node.of === RECORD.headers ? [] : this.#lineOf(place, "[]");
    const isFlat = elements.every((element) => element.node.children.length === 0);
    if (isFlat && elements.length <= MAX_INLINE)
      return this.#lineOf(place, `[${elements.map((element) => readingOf(element.node, node)[1]).join(", ")}]`);
    const needsNoLine = kindOf(elements[0]!.node) === "record" || elements.length <= FEW_ELEMENTS;
    if (needsNoLine && node.of !== RECORD.headers) return this.#linesIn(elements);
    return {
      ...this.#lineOf(place, ""),
      remark: amountOf(elements.length, "element"),
      parts: () => this.#linesIn(elements),
    };
  }

  /** The fields of a batch get a closed line, so that its records are in sight. */
  #batchLine(place: Place): Line {
    const parts = partsOf(place);
    const fields = parts.filter(({ node }) => kindOf(node) === "value");
    const header: Line = {
      target: () => fields[0]!,
      name: "batch header",
      text: "",
      isClosedAtFirst: true,
      leadsToSelected: fields.some(({ node }) => this.#path.has(node)),
      parts: () => this.#linesIn(fields),
    };
    const count = fields.find(({ node }) => node.of === BATCH.recordsCount)?.node.value;
    return {
      ...this.#lineOf(place, ""),
      remark: amountOf(Number(count ?? 0), "record"),
      parts: () => [header, ...this.#linesIn(parts.slice(fields.length))],
    };
  }

  #headerLine(place: Place): Line {
    const [key, value] = partsOf(place);
    const header = { key: String(key!.node.value), value: bytesOf(value?.node) };
    const line = headerLine(header, this.#payloads, (start, end) => () => (value ? placeIn(value, start, end) : place));
    return { ...line, leadsToSelected: this.#path.has(place.node) };
  }

  #topicOf(inner: Place): string | undefined {
    let topic: string | undefined;
    for (let place: Place | undefined = inner; place; place = place.parent ?? place.inside)
      topic ??= topicIn(place.node, this.#topicNameOf);
    return topic;
  }

  #contentLine(place: Place): Line {
    const { node, parent } = place;
    const line = payloadLine(
      { ...contentOf(parent!.node), topic: this.#topicOf(place) },
      SIDES.get(node.of)!,
      this.#payloads,
      (start, end) => () => placeIn(place, start, end),
    );
    return { ...line, target: () => place, leadsToSelected: this.#path.has(node) };
  }
}

function bytesOf(node: Node | undefined): Uint8Array | null {
  return node?.value instanceof Uint8Array ? node.value : null;
}

function contentOf({ children }: Node): RecordContent {
  const sideOf = (side: Side): Uint8Array | null => bytesOf(children.find(({ of }) => SIDES.get(of) === side));
  const headers = children.find(({ of }) => of === RECORD.headers)?.children.filter(({ index }) => index >= 0) ?? [];
  return {
    key: sideOf("key"),
    value: sideOf("value"),
    headers: headers.map(({ children: [key, value] }) => ({ key: String(key?.value), value: bytesOf(value) })),
  };
}

/** Returns the innermost place with a range of a key or value. The range doesn't count the length before it. */
function placeIn(content: Place, start: number, end: number): Place {
  const offset = content.node.end - (bytesOf(content.node)?.length ?? 0);
  let place = placeAt(content, offset + start) ?? content;
  while (place.node.end < offset + end) place = place.parent!;
  return place;
}
