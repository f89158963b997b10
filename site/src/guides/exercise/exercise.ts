import { encodingOf, kindOf, type Node } from "../../../../src/core/trace/index.ts";
import { toHex } from "../../../../src/core/wire/index.ts";
import { isNullable, nameOf, type RegionLeaf, readingOf } from "../../../../src/inspect/render/index.ts";
import type { Traced } from "../../message/traced.ts";
import type { Message } from "../message.ts";
import type { Field, Form, LengthForm, List, TextLimit } from "./field.ts";

/** A message that the reader writes or corrects. */
export interface Exercise {
  kind: "exercise";
  id: string;
  title: string;
  /** What to write. `{ID}` is the correlation ID, which is another one each time. */
  task: string;
  /** The bytes that the reader starts with, as hex. */
  given: string;
  /** One solution. */
  answer: Message;
  fields: readonly Field[];
  /** What the reader has learned. */
  done: string;
}

/** What an exercise leaves to the reader, and what it says about fields. Paths are ends of the fields' paths. */
export interface ExerciseOptions {
  given?: Uint8Array;
  /** Fields that can have any value. */
  free?: readonly string[];
  /** Limits for the text of such fields. */
  rules?: Readonly<Record<string, TextLimit>>;
  /** Lists that can have any elements, with what one of them must be. */
  lists?: Readonly<Record<string, Pick<List, "includes" | "range">>>;
  /** Why a field is what it is. */
  why?: Readonly<Record<string, string>>;
  /** What to say about a byte that people put in front of a field. */
  stray?: Readonly<Record<string, string>>;
  done: string;
}

/** Makes an exercise from one solution. */
export function exercise(
  id: string,
  title: string,
  task: string,
  answer: Message,
  { given, done, ...options }: ExerciseOptions,
): Exercise {
  return {
    kind: "exercise",
    id,
    title,
    task,
    given: given ? toHex(given) : "",
    answer,
    fields: fieldsOf(answer.traced, options),
    done,
  };
}

function fieldsOf({ bytes, leaves, parents }: Traced, options: Omit<ExerciseOptions, "done">): Field[] {
  const fields: Field[] = [];
  const at = <T>(record: Readonly<Record<string, T>> | undefined, path: string): T | undefined =>
    record && Object.entries(record).find(([key]) => isAt(path, key))?.[1];
  const fieldOf = ({ node, region, path }: RegionLeaf, isFree: boolean): Field => {
    const why = at(options.why, path);
    const rule = at(options.rules, path);
    const stray = at(options.stray, path);
    return {
      name: readingOf(node, parents.get(node))[0],
      region,
      ...formOf(node),
      ...(isFree || kindOf(node) === "size" ? {} : { hex: toHex(bytes.subarray(node.start, node.end)) }),
      ...(why === undefined ? {} : { why }),
      ...(stray === undefined ? {} : { stray }),
      ...(rule === undefined ? {} : { rule }),
    };
  };
  for (let i = 0; i < leaves.length; i++) {
    const leaf = leaves[i]!;
    const list = kindOf(leaf.node) === "length" ? at(options.lists, leaf.path) : undefined;
    const isFree = options.free?.some((key) => isAt(leaf.path, key)) ?? false;
    if (!list) {
      fields.push(fieldOf(leaf, isFree));
      continue;
    }
    const inside = leaves.filter(({ path }) => path.startsWith(`${leaf.path}[`));
    const element = inside.filter(({ path }) => path.startsWith(`${leaf.path}[0]`));
    fields.push({
      ...fieldOf(leaf, true),
      form: "list",
      length: encodingOfLength(leaf.node),
      element: element.map((part) => fieldOf(part, part.region !== "tagged")),
      ...list,
    });
    i += inside.length;
  }
  return fields;
}

function isAt(path: string, key: string): boolean {
  return path === key || path.endsWith(`.${key}`);
}

function formOf(node: Node): Form {
  const kind = kindOf(node);
  if (kind === "size") return { form: "size" };
  if (kind === "tagged-fields" || nameOf(node) === "tagged_fields") return { form: "tags" };
  if (kind === "length") return { form: "count", length: encodingOfLength(node) };
  const length = encodingOf(node);
  if (length !== undefined)
    return { form: "text", length, canBeNull: node.of.kind === "field" && isNullable(node.of.type) };
  const type = "typeName" in node.of ? node.of.typeName : "";
  return /^var/.test(type) ? { form: "varint" } : { form: "number", size: node.end - node.start };
}

/** A count's own node names its type. */
function encodingOfLength({ of }: Node): LengthForm {
  return (of as { typeName: string }).typeName as LengthForm;
}
