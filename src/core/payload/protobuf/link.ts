import { brokenSchema, checkedName } from "../schema-source.ts";
import { printableName, quote } from "../text.ts";
import type { EnumDeclaration, FieldDeclaration, MessageDeclaration, ProtoFile, Scope } from "./declarations.ts";
import { NameTree } from "./name-tree.ts";
import {
  type MessageTree,
  type ProtoEnum,
  type ProtoField,
  type ProtoMessage,
  type ProtoType,
  SCALAR_WIRE_TYPES,
  type ScalarName,
} from "./types.ts";

/** A field, and the place that its type's name is relative to. */
interface ScopedField {
  file: string;
  scope: NameTree;
  field: FieldDeclaration;
}

/** Resolves the names in files. If several files declare a name, the first one counts. */
export class Linker {
  /** The messages of each file. They have no fields until {@link link} gets them. */
  readonly trees: MessageTree[][];
  /** The first field whose type no file declares. */
  unknown: { file: string; place: string; typeName: string } | undefined;
  readonly #declared = new Map<ProtoMessage, ScopedField[]>();
  readonly #extensions: (ScopedField & { extendee: string })[] = [];

  /** @throws KwireError `schema` */
  constructor(files: readonly ProtoFile[]) {
    const root = new NameTree();
    this.trees = files.map((file) => {
      const parts = file.package === "" ? [] : file.package.split(".");
      return this.#addAll(
        file,
        parts.reduce((scope, part) => scope.child(file.name, part), root),
        file,
      );
    });
    for (const { file, scope, extendee, field } of this.#extensions) {
      const target = scope.find(extendee);
      const name = `[${scope.nameOf(field.name)}]`;
      if (target?.kind === "message") this.#declared.get(target)!.push({ file, scope, field: { ...field, name } });
    }
  }

  /**
   * Gives messages their fields, and so the messages that those use.
   * @throws KwireError `schema`
   */
  link(messages: readonly ProtoMessage[]): void {
    // The set grows while it's read, so a long chain of types needs no recursion.
    const used = new Set(messages);
    for (const message of used)
      for (const declared of this.#declared.get(message)!) {
        const field = this.#resolve(declared);
        message.fields.set(field.number, field);
        if (field.type.kind === "message") used.add(field.type);
      }
  }

  #addAll(file: ProtoFile, scope: NameTree, { messages, enums, extensions }: Scope): MessageTree[] {
    for (const declaration of enums) claim(file, scope.child(file.name, declaration.name), enumOf(declaration));
    for (const extension of extensions) this.#extensions.push({ file: file.name, scope, ...extension });
    return messages.map((message) => this.#addMessage(file, scope.child(file.name, message.name), message));
  }

  #addMessage(file: ProtoFile, scope: NameTree, declaration: MessageDeclaration): MessageTree {
    const { name, fields, isMapEntry } = declaration;
    const { fullName } = scope;
    const message: ProtoMessage = {
      kind: "message",
      label: printableName(name),
      fullName,
      fields: new Map(),
      isMapEntry,
    };
    claim(file, scope, message);
    this.#declared.set(
      message,
      fields.map((field) => ({ file: file.name, scope, field })),
    );
    return { message, nested: this.#addAll(file, scope, declaration) };
  }

  #resolve({ file, scope, field }: ScopedField): ProtoField {
    const { name, number, typeName, isRepeated, oneof } = field;
    const type: ProtoType | undefined = Object.hasOwn(SCALAR_WIRE_TYPES, typeName)
      ? { kind: "scalar", label: typeName as ScalarName }
      : scope.find(checkedName(file, typeName));
    if (!type) this.unknown ??= { file, place: scope.nameOf(name), typeName };
    return {
      name: checkedName(file, name),
      number,
      type: type ?? { kind: "unknown", label: printableName(typeName) },
      isRepeated,
      oneof,
    };
  }
}

/** Gives a name its type, unless an earlier file has done so. */
function claim(file: ProtoFile, name: NameTree, type: ProtoMessage | ProtoEnum): void {
  if (name.file === file) throw brokenSchema(file.name, "", `expected one type ${quote(name.fullName)}, got two`);
  name.type ??= type;
  name.file ??= file;
}

function enumOf({ name, values }: EnumDeclaration): ProtoEnum {
  // If two names have the same number, the first one counts.
  const namesAsJson = new Map(values.toReversed().map(({ name, number }) => [number, quote(name)]));
  return {
    kind: "enum",
    label: printableName(name),
    namesAsJson,
    defaultJson: values[0] ? quote(values[0].name) : "0",
  };
}
