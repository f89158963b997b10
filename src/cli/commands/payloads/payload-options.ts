import { type Command, Option } from "commander";
import { KwireError } from "../../../core/error/index.ts";
import type { PayloadSchemas, SchemaId, SchemaKey, SchemaSource } from "../../../core/payload/index.ts";
import type { Registry } from "../../../live/registry/index.ts";
import type { TopicNames } from "../../../traffic/dissect/index.ts";
import type { Terminal } from "../../io/terminal.ts";
import { usage } from "../arguments.ts";

/** The options that give the schemas of keys and values. */
export interface PayloadFlags {
  registry?: string;
  valueSchema?: string;
  valueType?: string;
  config?: string;
}

/** The schemas of a run. */
export interface Payloads {
  schemas: PayloadSchemas;
  /** `schemas`, but only if the user passed some. A search is faster without them. */
  named: PayloadSchemas | undefined;
  /** Set for a URL. */
  registry: Registry | undefined;
}

/** Says that a search may have missed records. */
export const UNDECODED_NOTE =
  "Some records couldn't be decoded, so only their bytes were searched. --registry gives their schemas.";

/** Whether the options name any schemas. */
export function namesSchemas({ registry, valueSchema, valueType }: PayloadFlags): boolean {
  return (registry ?? valueSchema ?? valueType) !== undefined;
}

/** Adds the options for schemas. A command that has `--config` for its brokers keeps its own. */
export function addPayloadOptions(command: Command): Command {
  const hasConfig = command.options.some(({ long }) => long === "--config");
  const options = [
    new Option("--registry <folder|url>", "a Schema Registry, or a folder of ID.avsc, ID.proto and ID.json"),
    new Option("--value-schema <file>", "the schema of values without an ID: .avsc, .proto or .desc"),
    new Option("--value-type <message>", "its Protobuf message, if that isn't the first one"),
    ...(hasConfig ? [] : [new Option("--config <file>", "take the registry's login and TLS from a client's settings")]),
  ];
  for (const option of options) command.addOption(option.helpGroup("Schemas of keys and values:"));
  return command;
}

/**
 * Opens the schemas that the options name. Each one that is missing later gets a line on standard error.
 * @param names gives the topics of messages that only have IDs
 * @throws KwireError if a folder, a file or the URL can't be used
 */
export async function openPayloads(
  terminal: Terminal,
  command: string,
  flags: PayloadFlags,
  names?: TopicNames,
): Promise<Payloads> {
  const { registry: place, valueSchema, valueType } = flags;
  if (valueType !== undefined && valueSchema === undefined) throw usage(command, "--value-type needs --value-schema");
  const isUrl = /^https?:\/\//i.test(place ?? "");
  const registry = isUrl ? await openRegistry(flags) : undefined;
  const { loadPayloadReaders, PayloadSchemas } = await import("../../../core/payload/index.ts");
  const said = new Set<string>();
  const sayOnce = (how: "note" | "warn", line: string): void => {
    if (said.size < said.add(line).size) terminal[how](line);
  };
  const sayOutage = (): void => sayOnce("warn", `${registry!.outage}. Records are shown without their schemas.`);
  const find = (key: SchemaKey): SchemaSource | undefined => {
    if (!registry) return throwMissingFile(place!, key.id);
    const source = registry.find(key);
    if (registry.doubt) sayOnce("warn", registry.doubt);
    if (!source && registry.outage) sayOutage();
    return source;
  };
  const schemas = new PayloadSchemas({
    find: place === undefined ? undefined : find,
    topicNameOf: (topicId) => names?.find(topicId),
    onProblem(line, isMissing) {
      // Without a source of schemas, or after its failure, one line says it all.
      if (isMissing && place === undefined)
        sayOnce("note", "Some records name a schema. To decode them, add --registry FOLDER|URL.");
      else if (isMissing && registry?.outage) sayOutage();
      else terminal.warn(line);
    },
  });
  if (!namesSchemas(flags)) return { schemas, named: undefined, registry };
  const [{ addFolder, setValueSchema }] = await Promise.all([import("./schema-files.ts"), loadPayloadReaders()]);
  if (place !== undefined && !isUrl) addFolder(schemas, place);
  if (valueSchema !== undefined) setValueSchema(schemas, valueSchema, valueType);
  return { schemas, named: schemas, registry };
}

async function openRegistry({ registry, config }: PayloadFlags): Promise<Registry> {
  const { Registry, registryTargetsOf } = await import("../../../live/registry/index.ts");
  const { KWIRE_REGISTRY_LOGIN: login, KWIRE_REGISTRY_TOKEN: token } = process.env;
  return new Registry(registryTargetsOf(registry!, config, { login, token }));
}

function throwMissingFile(folder: string, id: SchemaId): never {
  const reason = `${folder} has no ${id}.avsc, ${id}.proto or ${id}.json, so its records are shown without it`;
  throw new KwireError(reason, { code: "schema" });
}
