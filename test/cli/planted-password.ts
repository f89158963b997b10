// Plants a password in each kind of message that can have one.
import { readFileSync } from "node:fs";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { type StructLayout, type StructValue, structOf } from "../../src/core/layout/index.ts";
import { canHaveSecret, encodeFrame, METADATA_TOPIC_ID, mayShow } from "../../src/core/protocol/index.ts";
import { presetValue } from "../../src/inspect/edit/index.ts";
import { writePcap } from "../e2e/tools/wireshark/pcap.ts";

export const PASSWORD = "hunter2";
/** Four batches of a Kafka 4.4 controller. The third has the password. */
export const METADATA_LOG = "test/cli/data/metadata-with-secrets.log";

const catalog = defaultCatalog();
/** In a response to `send`, only these fields are hidden. */
const CREDENTIALS = ["authBytes", "hmac", "responseData", "value"];

/** A request and its response. */
export interface Planted {
  api: string;
  frames: [request: Uint8Array, response: Uint8Array];
  /** Whether only credentials, or error messages that quote one, have the password. */
  isForSend: boolean;
}

/** Whether a text has the password as text, in hex, as numbers, or in base64 at any alignment. */
export function hasPassword(text: string): boolean {
  const bytes = Buffer.from(PASSWORD);
  const inBase64 = [0, 1].map((start) => btoa(PASSWORD.slice(start, start + 6)));
  const plain = text.replace(/0x|\\x|\(byte\)|[\s,]/g, "");
  return [PASSWORD, bytes.toString("hex"), bytes.join(""), ...inBase64, btoa(PASSWORD.slice(2, 5))].some((trace) =>
    plain.includes(trace),
  );
}

/** Fills the fields that `choose` wants with the password, and returns whether there was one. */
function plant({ allFields }: StructLayout, holder: StructValue, choose: (key: string) => boolean): boolean {
  const results = allFields.map((field) => {
    const { key, type } = field;
    const struct = structOf(type);
    if (struct)
      return [holder[key] ?? []].flat().filter((inner) => plant(struct, inner as StructValue, choose)).length > 0;
    const value = type.kind === "bytes" ? Buffer.from(PASSWORD) : PASSWORD;
    const around = { isDamaged: false, requestHasSecret: true };
    if (!["string", "bytes"].includes(type.kind) || mayShow(catalog, field, value, around) || !choose(key))
      return false;
    holder[key] = value;
    if (key === "value") holder["name" in holder ? "name" : "key"] = "ssl.key.password";
    return true;
  });
  return results.includes(true);
}

function plantIn(name: string, isForSend: boolean): Planted[] {
  const api = catalog.api(name);
  const version = catalog.versions(api.request.name).at(-1)!;
  const isError = (key: string) => /errorMessage$/i.test(key);
  const [request, response] = (["request", "response"] as const).map((direction) => {
    const layout = catalog.layout(api[direction].name, version);
    return { direction, layout, body: presetValue(catalog, layout, "everything") };
  });
  const wanted = (key: string) => !isForSend || CREDENTIALS.includes(key);
  const isInRequest = plant(request!.layout.struct, request!.body, wanted);
  const isInResponse = plant(response!.layout.struct, response!.body, (key) =>
    isError(key) ? isInRequest : wanted(key),
  );
  const frames = [request!, response!].map(({ direction, body }) =>
    encodeFrame(catalog, { api, direction, version, header: { correlationId: 7 }, body }),
  ) as Planted["frames"];
  return isInResponse || (isInRequest && !isForSend) ? [{ api: name, frames, isForSend }] : [];
}

function fetchMetadata(name: "Fetch" | "FetchSnapshot", version: number, request: object, response: object): Planted {
  const frames = (
    [
      ["request", request],
      ["response", response],
    ] as const
  ).map(([direction, body]) =>
    encodeFrame(catalog, {
      api: catalog.api(name),
      direction,
      version,
      header: { correlationId: 7 },
      body: body as StructValue,
    }),
  ) as Planted["frames"];
  return { api: `${name} of the metadata log`, frames, isForSend: true };
}

const records = readFileSync(METADATA_LOG);
const topicId = METADATA_TOPIC_ID;
const name = "__cluster_metadata";
const apis = catalog.apis.filter(({ request, response }) => {
  const version = catalog.versions(request.name).at(-1);
  const hasField = (message: string) => canHaveSecret(catalog, catalog.layout(message, version!).struct);
  return version !== undefined && (hasField(request.name) || hasField(response.name));
});

export const PLANTED: Planted[] = [
  fetchMetadata(
    "Fetch",
    17,
    { topics: [{ topicId, partitions: [{}] }] },
    { responses: [{ topicId, partitions: [{ records }] }] },
  ),
  fetchMetadata(
    "FetchSnapshot",
    1,
    { topics: [{ name, partitions: [{}] }] },
    { topics: [{ name, partitions: [{ unalignedRecords: records }] }] },
  ),
  ...[true, false].flatMap((isForSend) => apis.flatMap((api) => plantIn(api.name, isForSend))),
];

/** Writes each exchange on a connection of its own. */
export function captureOf(exchanges: readonly Planted[]): Buffer {
  return writePcap(
    exchanges.flatMap(({ frames }, stream) => frames.map((bytes, i) => ({ stream, isFromClient: i === 0, bytes }))),
  );
}
