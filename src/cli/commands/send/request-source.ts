import type { Api, Catalog } from "../../../core/catalog/index.ts";
import { isObject, type JsonObject, parseDocuments } from "../../../core/codec/index.ts";
import type { MessageParts } from "../../../core/protocol/index.ts";
import { decodeStrictly } from "../../../core/text/index.ts";
import { encodeUtf8, joinBytes } from "../../../core/wire/index.ts";
import { type PreparedRequest, type Preset, prepareRequest } from "../../../inspect/edit/index.ts";
import { textOfBytes } from "../../../inspect/input/index.ts";
import { inFile, piecesOf, readInput, type StartCheck, textOfFile } from "../../io/input.ts";
import { jsonStartCheck } from "../../io/json-documents.ts";
import type { Terminal } from "../../io/terminal.ts";
import { findNamedMessage, spellNameOrFile, usage, versionOf } from "../arguments.ts";
import { expectRequest } from "../decode/long-input.ts";
import { extraKeyWarner, startOf, withName } from "../encode.ts";
import { editOf } from "../set-flag.ts";
import { identifyLogInAssignment, identifyLogInJson } from "./metadata-log-id.ts";

const FIRST_FETCH_WITH_IDS = 13;

/** The flags of `kwire send` that make the request. */
export interface RequestFlags {
  set?: string[] | undefined;
  sample?: boolean;
  preset?: Preset;
  bytes?: string;
}

/** A way to write the frames once the version is known. */
export interface OpenVersion {
  api: Api;
  /** Whether the values come from `--sample` or `--preset`, so that each version has others. */
  isReadyMade: boolean;
  encode(version: number): PreparedRequest[];
}

/** Reads the arguments `[api] [version] [file]`, and the input that they name. */
export async function readRequestSource(
  terminal: Terminal,
  catalog: Catalog,
  args: readonly string[],
  flags: RequestFlags,
  clientId: string,
): Promise<PreparedRequest[] | OpenVersion> {
  const [name, ...rest] = spellNameOrFile(catalog, args);
  if (rest.length > 2) throw usage("send", `${args[0]} has its version, so expected only a file after it`);
  const isFile = name === undefined || name === "-" || /[./\\]/.test(name);
  if (flags.bytes !== undefined && name !== undefined) throw usage("send", "--bytes needs no API or file");
  if (isFile && rest.length > 0) throw usage("send", `${name}: the file comes last, after the API and version`);
  if (isFile) return readUnnamed(terminal, catalog, name, flags, clientId);
  const api = catalog.apis.find(({ request }) => request === catalog.findMessage(name)) ?? catalog.api(name);
  const version = rest.length === 2 || /^v?\d+$/i.test(rest[0] ?? "") ? versionOf("send", rest.shift()!) : undefined;
  const [file] = rest;
  const isReadyMade = Boolean(flags.sample ?? flags.preset);
  if (file !== undefined && isReadyMade) throw usage("send", "a file can't be used with --sample or --preset");
  const hasJson = file || (!isReadyMade && (await terminal.hasPipedInput()));
  const checkStart = jsonStartCheck(file || "-", (first) => {
    if (version === undefined) return;
    const named = findNamedMessage(catalog, "send", api.request.name, version);
    encodeAll(catalog, [withName(catalog, first, named, {})], flags, clientId);
  });
  const input = hasJson ? await readInput(terminal, file || "-", "JSON", checkStart) : undefined;
  const text = input ? textOfFile(input, file ?? "-", "json") : "";
  const advice = file ? undefined : "kwire send reads JSON from standard input; use </dev/null to prevent that";
  const documents =
    text.trim() === "" && !file ? undefined : inFile(file ?? "-", () => [...parseDocuments(text)], advice);
  const isOpenFetch = api.name === "Fetch" && version === undefined;
  const encode = (version: number): PreparedRequest[] => {
    const named = findNamedMessage(catalog, "send", api.request.name, version);
    const needsLogId = isOpenFetch && version >= FIRST_FETCH_WITH_IDS;
    const set = needsLogId ? flags.set?.map(identifyLogInAssignment) : flags.set;
    if (documents)
      return encodeAll(
        catalog,
        documents.map((json) => withName(catalog, needsLogId ? identifyLogInJson(json) : json, named, {})),
        { set },
        clientId,
        extraKeyWarner(terminal),
      );
    const edit = (parts: MessageParts): void => {
      if (isReadyMade) parts.body = startOf(catalog, parts.layout, flags);
      editOf(set, leaveUnset)?.(parts);
    };
    const json = { message: api.request.name, version, requestHeader: { correlationId: 1, clientId } };
    return [prepareRequest(catalog, { kind: "json", json, edit })];
  };
  return version === undefined ? { api, isReadyMade, encode } : encode(version);
}

function leaveUnset(): undefined {}

/** Reads bytes in any format, or JSON that names its message. */
async function readUnnamed(
  terminal: Terminal,
  catalog: Catalog,
  file: string | undefined,
  flags: RequestFlags,
  clientId: string,
): Promise<PreparedRequest[]> {
  if (flags.sample ?? flags.preset) throw usage("send", "--sample and --preset need an API");
  if (file === undefined && flags.bytes === undefined && terminal.isInteractive)
    throw usage("send", "name an API, or pipe in a request");
  const place = flags.bytes === undefined ? (file ?? "-") : "--bytes";
  const checkJson = jsonStartCheck(place, (first) => encodeAll(catalog, [first], flags, clientId));
  const checkStart: StartCheck = (start) =>
    isJson(start) ? checkJson(start) : void inFile(place, () => expectRequest(start, catalog));
  const input =
    flags.bytes === undefined ? await readInput(terminal, place, "a request", checkStart) : encodeUtf8(flags.bytes);
  if (isJson(input)) {
    const documents = inFile(place, () => [...parseDocuments(decodeStrictly(input))]);
    return encodeAll(catalog, documents, flags, clientId, extraKeyWarner(terminal));
  }
  if (flags.set) throw usage("send", "--set needs an API or JSON, not bytes");
  return [prepareRequest(catalog, { kind: "raw", bytes: joinBytes(piecesOf(terminal, input, place)) })];
}

function isJson(input: Uint8Array): boolean {
  return textOfBytes(input)?.trimStart().startsWith("{") === true;
}

function encodeAll(
  catalog: Catalog,
  documents: Iterable<JsonObject>,
  { set }: RequestFlags,
  clientId: string,
  onExtraKeys: (keys: string[]) => void = () => {},
): PreparedRequest[] {
  return Array.from(documents, (document, i) => {
    const requestHeader = isObject(document.requestHeader)
      ? document.requestHeader
      : { correlationId: i + 1, clientId };
    const json = { ...document, requestHeader, sizePrefix: true };
    return prepareRequest(catalog, { kind: "json", json, edit: editOf(set, leaveUnset), onExtraKeys });
  });
}
