import {
  type PayloadSchemaFile,
  PayloadSchemas,
  type SchemaId,
  type SchemaKey,
  type SchemaSource,
} from "../../../../src/core/payload/index.ts";
import { amountOf } from "../../../../src/core/text/index.ts";
import { payloadFactsOf } from "../../../../src/core/trace/index.ts";
import { hasRecordBatch, placesIn, rootOf, type View } from "../../../../src/inspect/edit/index.ts";
import { button, choice, make } from "../dom.ts";
import { readFileText } from "../file-text.ts";
import { byId, chooseSchemas, SCHEMAS_CHANGED } from "../page.ts";
import { recall, remember } from "../tab-history.ts";
import { payloadSchemasOf } from "./payload-schemas-of.ts";

const ID_FILE = /^(?:\d{1,10}|[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})\.(?:avsc|proto|json)$/i;
const HEAD_BYTES = 1 << 12;
const MAX_BYTES = 32 << 20;

/** The schema files that this tab was given. They last as long as the tab, if its storage has room. */
export class PageSchemas {
  files: readonly PayloadSchemaFile[] = [];
  /** A line for each schema that was needed, and is missing or broken. */
  #problems: string[] = [];
  /** Gives the schemas that no file has. */
  #find: ((key: SchemaKey) => SchemaSource | undefined) | undefined;
  /** Gives the names of topic IDs. The subject of a schema has the name. */
  topicNameOf: ((topicId: string) => string | undefined) | undefined;
  payloads: PayloadSchemas = new PayloadSchemas({ onProblem: (line) => this.#problems.push(line) });
  /** The names of the files that a tap has sent. */
  #ofTap: readonly string[] = [];
  /** Resolves when the schemas from before a reload are in use. */
  readonly restored: Promise<void> = this.#restore();

  /** The files that the reader has added. A tap doesn't have them. */
  get ownFiles(): PayloadSchemaFile[] {
    return this.files.filter(({ name }) => !this.#ofTap.includes(name));
  }

  /**
   * Adds files, and returns a sentence on what they are for. A single one without an ID is the schema for values without one.
   * @throws Error if they are too large, or if that schema is broken. Nothing changes then.
   */
  async add(added: readonly File[]): Promise<string> {
    const kept = this.files.filter(({ name }) => !added.some((file) => file.name === name));
    const sizes = [...kept.map(({ content }) => content.length), ...added.map(({ size }) => size)];
    if (sizes.reduce((sum, size) => sum + size, 0) > MAX_BYTES)
      throw new Error(`Expected at most ${MAX_BYTES >> 20} MB of schema files. Add only those that you need.`);
    const hasIds = added.some(({ name }) => ID_FILE.test(name));
    const isValueSchema = added.length === 1 && !hasIds;
    const read = added.map(async (file) => ({
      name: file.name,
      content: new Uint8Array(await file.arrayBuffer()),
      forValues: isValueSchema ? { message: undefined } : undefined,
    }));
    await this.#use([...kept, ...(await Promise.all(read))]);
    this.#ofTap = this.#ofTap.filter((name) => !added.some((file) => file.name === name));
    const loss = this.#publish()
      ? ""
      : " The tab's storage has no room for your schemas, so add them again after a reload.";
    const message = this.payloads.valueMessages?.chosen;
    const use = message === undefined ? "" : ` kwire decodes those values as the Protobuf message ${message}.`;
    if (isValueSchema) return `${added[0]!.name} is now the schema for values without an ID.${use}${loss}`;
    const advice = hasIds
      ? ""
      : " None has an ID as its name. To use one for values without an ID, add it again alone.";
    return `Added ${amountOf(added.length, "schema file")}.${advice}${loss}`;
  }

  /** Takes the schemas of a tap. The reader's own files win. Call it again when `find` knows more. */
  async useTap(files: readonly PayloadSchemaFile[], find: (key: SchemaKey) => SchemaSource | undefined): Promise<void> {
    await this.restored;
    this.#find = find;
    this.#ofTap = [...this.#ofTap, ...files.map(({ name }) => name)];
    await this.#use([...files, ...this.files]);
  }

  /** Returns the lines above a record: a problem with one of its schemas, and the choice of a Protobuf message. */
  noteOn(ids: Iterable<SchemaId | undefined>): HTMLElement | undefined {
    const lines = [this.#problemNote(ids), this.#messageChoice()].filter((line) => line !== undefined);
    return lines.length > 1 ? make("div", {}, ...lines) : lines[0];
  }

  /** Like `noteOn`, for the records in a message. */
  noteOnView(view: View): HTMLElement | undefined {
    const mayHaveNote = this.#problems.length > 0 || this.payloads.valueMessages !== undefined;
    return mayHaveNote && hasRecordBatch(rootOf(view)) ? this.noteOn(lackingIdsIn(view)) : undefined;
  }

  /** Returns a line about the first of some schemas that decoding has found to be missing or broken. */
  #problemNote(ids: Iterable<SchemaId | undefined>): HTMLElement | undefined {
    for (const id of ids) {
      const problem = this.#problems.find(
        (line) => line.startsWith(`schema ${id} `) || line.startsWith(`schema ${id}:`),
      );
      if (problem === undefined) continue;
      const choose = (): void => {
        chooseSchemas();
        byId("schema-file").dataset.id = String(id);
      };
      const add = button("Add its file", choose, { className: "link", title: "An .avsc, .proto or .json file" });
      // Other pages show a message when they have sent a request.
      add.hidden = !document.getElementById("schema-file");
      return make("p", { className: "schema-note" }, `S${problem.slice(1).replace(/\.?$/, ".")} `, add);
    }
    return undefined;
  }

  /** A value doesn't say which message of a `.proto` file it is. */
  #messageChoice(): HTMLElement | undefined {
    const messages = this.payloads.valueMessages;
    if (!messages || messages.names.length < 2) return undefined;
    const choose = async (message: string): Promise<void> => {
      await this.#use(this.files.map((file) => (file.forValues ? { ...file, forValues: { message } } : file)));
      this.#publish();
    };
    const options = messages.names.map((name) => [name, name] as const);
    const menu = choice("Read values without a schema ID as", options, messages.chosen, choose);
    return make("p", { className: "schema-note" }, menu);
  }

  async #restore(): Promise<void> {
    const files = recall<PayloadSchemaFile[]>("schemas");
    if (files) await this.#use(files);
  }

  /** Draws the records again, and stores the reader's files. Returns whether there was room. */
  #publish(): boolean {
    dispatchEvent(new Event(SCHEMAS_CHANGED));
    return remember("schemas", this.ownFiles);
  }

  async #use(files: readonly PayloadSchemaFile[]): Promise<void> {
    const problems: string[] = [];
    this.payloads = await payloadSchemasOf(files, {
      find: this.#find,
      topicNameOf: (topicId) => this.topicNameOf?.(topicId),
      onProblem: (line) => problems.push(line),
    });
    this.#problems = problems;
    this.files = files;
  }
}

/** The schemas of this tab. */
export const pageSchemas: PageSchemas = new PageSchemas();

/** Whether a dropped file is a schema. Other JSON files can have messages. */
export async function isSchemaFile(file: File): Promise<boolean> {
  if (ID_FILE.test(file.name) || /\.(?:avsc|proto|protoset|desc)$/i.test(file.name)) return true;
  if (!/\.json$/i.test(file.name)) return false;
  return /"\$schema"\s*:|"type"\s*:\s*"(?:record|object)"/.test(await readFileText(file.slice(0, HEAD_BYTES)));
}

function* lackingIdsIn(view: View): Generator<string | undefined> {
  for (const { node } of placesIn(rootOf(view))) {
    const facts = payloadFactsOf(node);
    if (facts?.lacksSchema) yield facts.json;
  }
}
