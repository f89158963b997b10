import type { Catalog } from "../../../core/catalog/index.ts";
import {
  FIXED_SIZES,
  type FieldLayout,
  type MessageLayout,
  type StructLayout,
  type TypeLayout,
} from "../../../core/layout/index.ts";
import { classOf, classOf64 } from "../classes.ts";
import { modelOf } from "../model.ts";
import { listForeignWays, listGapWays, listValueWays, listWaysWithoutValue } from "./field-ways.ts";
import { type NumberPrice, priceAnyNumber } from "./number-ways.ts";
import { listTagWays, listWaysWithoutTags } from "./tag-ways.ts";
import { createPart, createTake, type EncodedPart, type PartOwner, type WayOptions } from "./way.ts";

type Place = Pick<EncodedPart, "owner" | "previous" | "next">;

/** Prices of an error that the API returns, of another error, and of a missing or repeated correlation ID. */
const USUAL_ERROR = 6;
const OTHER_ERROR = 16;
const MISSING_ID = 18;
const REPEATED_ID = 11;

const partsByLayout = new WeakMap<MessageLayout, EncodedPart[]>();

/** Returns the parts of a header or a body, in the order of their bytes. */
export function listParts(catalog: Catalog, layout: MessageLayout): EncodedPart[] {
  const owner: PartOwner = { kind: layout.schema.type === "header" ? "header" : "message", name: layout.name };
  if (!partsByLayout.has(layout))
    partsByLayout.set(layout, new PartMaker(catalog, layout).fromStruct(layout.struct, owner));
  return partsByLayout.get(layout)!;
}

class PartMaker {
  readonly #catalog: Catalog;
  readonly #layout: MessageLayout;

  constructor(catalog: Catalog, layout: MessageLayout) {
    this.#catalog = catalog;
    this.#layout = layout;
  }

  fromStruct({ allFields, fields, flexible, taggedFields }: StructLayout, owner: PartOwner): EncodedPart[] {
    const isHeader = owner.kind === "header";
    const groups: EncodedPart[][] = [];
    let index = 0;
    for (const field of allFields) {
      const place = { owner, previous: fields[index - 1], next: fields[index] };
      if (field !== place.next) groups.push(this.#fromForeignField(field, place));
      else
        groups.push(
          isHeader ? [] : [this.#createGap(place)],
          this.#fromField(field, { ...place, next: fields[++index] }),
        );
    }
    const end = { owner, previous: fields.at(-1) };
    const tagged = new Map(taggedFields.map((field) => [field.tag!, this.#fromField(field, { owner })]));
    const allTags = allFields.flatMap(({ schema }) => schema.tag ?? []);
    const tagWays = flexible ? listTagWays(tagged, owner) : listWaysWithoutTags(isHeader, allTags);
    // Without a tag buffer, the header's last gap is the body's first.
    if (flexible || !isHeader) groups.push([this.#createGap(end)]);
    return [...groups.flat(), createPart({ kind: "tags", ...end, inside: [], tagged }, tagWays)];
  }

  #createGap(place: Place): EncodedPart {
    return createPart({ kind: "gap", ...place, inside: [] }, listGapWays(place, this.#layout.flexible));
  }

  #fromField(field: FieldLayout, place: Place): EncodedPart[] {
    const { type } = field;
    const inside = this.#listInside(field);
    if (type.kind === "struct" && !type.presence) return inside;
    const ways =
      place.owner.kind === "header" && FIXED_SIZES[type.kind]
        ? this.#listIdWays(field, place.owner)
        : [
            ...listValueWays(type, this.#createPrice(field.name, type)),
            ...listWaysWithoutValue(field, place.owner, this.#layout.flexible),
          ];
    return [createPart({ kind: "field", ...place, field, type, inside }, ways)];
  }

  /** The numbers of a header have named the message, or can be anything. */
  #listIdWays(field: FieldLayout, owner: PartOwner): WayOptions[] {
    const size = FIXED_SIZES[field.type.kind]!;
    const right: WayOptions = { read: (bytes, at) => createTake(at + size, bytes.rawBits(at, at + size)) };
    if (field.name !== "CorrelationId") return [right];
    const twice: WayOptions = {
      flaw: { kind: "twice" },
      price: REPEATED_ID,
      read: (bytes, at) =>
        bytes.int(at, size) !== 0 && bytes.int(at, size) === bytes.int(at + size, size)
          ? createTake(at + 2 * size, bytes.rawBits(at, at + size), 0, at + size)
          : undefined,
    };
    return [right, twice, { ...listWaysWithoutValue(field, owner, false)[0]!, price: MISSING_ID, shape: undefined }];
  }

  #fromForeignField(field: FieldLayout, place: Place): EncodedPart[] {
    const { type, name } = field;
    const ways = listForeignWays(field, this.#layout.version, this.#createPrice(name, type));
    return [createPart({ kind: "foreign", ...place, field, type, inside: this.#listInside(field) }, ways)];
  }

  #listInside(field: FieldLayout): EncodedPart[] {
    const { type, name } = field;
    if (type.kind === "struct") return this.fromStruct(type.struct, { kind: "struct", name, field });
    if (type.kind !== "array") return [];
    const owner: PartOwner = { kind: "element", name, field };
    if (type.element.kind === "struct") return this.fromStruct(type.element.struct, owner);
    const ways = listValueWays(type.element, this.#createPrice(name, type.element));
    return [
      createPart({ kind: "element", owner, field, type: type.element, inside: [] }, ways),
      this.#createGap({ owner }),
    ];
  }

  #createPrice(name: string, { kind }: TypeLayout): NumberPrice {
    if (kind === "bool") return (value) => (value === 0 || value === 1 ? 1 : Infinity);
    if (kind === "int16" && name.endsWith("ErrorCode")) return this.#createErrorPrice();
    const size = FIXED_SIZES[kind];
    const { prices } = modelOf(this.#catalog);
    const bitsByClass: number[] = [];
    return (value) => {
      const numberClass = size === 8 ? classOf64(Math.floor(value / 2 ** 32), value | 0) : classOf(value);
      bitsByClass[numberClass] ??= prices.estimate({ kind, name, size: size ?? 4 }, numberClass);
      return Math.min(bitsByClass[numberClass], size === undefined && value <= 2 ? 4 : priceAnyNumber(value));
    };
  }

  #createErrorPrice(): NumberPrice {
    const api = this.#catalog.apiOf(this.#layout.schema);
    const { patterns } = modelOf(this.#catalog);
    const usual = patterns.find(({ name, type }) => name === api?.name && type === "response")?.errors ?? [];
    return (code) => {
      if (code === 0) return 0.5;
      return usual.includes(code) ? USUAL_ERROR : this.#catalog.findError(code) ? OTHER_ERROR : Infinity;
    };
  }
}
