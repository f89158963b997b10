import { type Api, type Direction, headerVersionOf, schemaCatalog, versionPrefix } from "../catalog/index.ts";
import { type Codec, compile, type Int64As } from "../codec/index.ts";
import { KwireError } from "../error/index.ts";
import type { StructValue } from "../layout/index.ts";
import { type FrameCodec, type MessageCodec, makeFrameCodec, makePrefixedCodec } from "../wire/index.ts";
import type {
  ApiName,
  Message,
  MessageName,
  RequestBody,
  ResponseBody,
  VersionOf,
  VersionsOf,
} from "./message-names.ts";

/** Options of a codec. */
export interface CodecOptions<As extends Int64As> {
  /** Type of decoded int64 values: `bigint` by default. With `number`, a value that isn't exact is an error. */
  int64?: As;
}

/** The codec of a request, which also has that of its response. */
export interface RequestCodec<Request, Response> extends FrameCodec<Request> {
  /** The codec of the response, at the same version. */
  readonly response: FrameCodec<Response>;
}

/** A codec for each request, by the name of its API. */
export type Requests = {
  readonly [Name in ApiName]: <Version extends VersionsOf<Name>, As extends Int64As = "bigint">(
    version: Version,
    options?: CodecOptions<As>,
  ) => RequestCodec<RequestBody<Name, Version, As>, ResponseBody<Name, Version, As>>;
};

/** A codec for each response, by the name of its API. */
export type Responses = {
  readonly [Name in ApiName]: <Version extends VersionsOf<Name>, As extends Int64As = "bigint">(
    version: Version,
    options?: CodecOptions<As>,
  ) => FrameCodec<ResponseBody<Name, Version, As>>;
};

/**
 * Requests by API and version: `requests.Fetch(12).encodeFrame({ correlationId: 1 }, { … })`. The compiler knows the
 * fields of each version. `requests.Fetch(12).response` is the codec of the response, so that one argument is enough for a
 * function that sends any request and returns its response. Each codec is created on first use and cached.
 */
export const requests: Requests = byApi("request") as Requests;

/**
 * Responses by API and version: `responses.Fetch(12).decode(body).responses`. A server responds to a frame with
 * `responses.Fetch(12).encodeFrame(frame, { … })`.
 */
export const responses: Responses = byApi("response") as Responses;

/** The name of a message that isn't a request or response: `ConsumerProtocolSubscription`, `RegisterBrokerRecord`. */
type OtherName = Exclude<MessageName, `${ApiName}${"Request" | "Response"}`>;

/**
 * Returns the codec of a message that isn't a request or response: `metadata` and `assignment` of consumer groups, or
 * records of Kafka's own topics. The bytes include the version, as Kafka writes them.
 *
 *     message("ConsumerProtocolSubscription", 3).encode({ topics: ["orders"] })   // 0003 00000001 0006 6f7264657273 …
 *
 * `decode` reads every version, because the bytes say which one it is. Fields that aren't in the bytes get their
 * defaults. If the message has a `version` field, `decode` returns the version of the bytes in it, and `encode` ignores it.
 * @throws KwireError `unknown-message`, `unknown-version`
 */
export function message<Name extends OtherName, Version extends VersionOf<Name>, As extends Int64As = "bigint">(
  name: Name,
  version: Version,
  options: CodecOptions<As> = {},
): MessageCodec<Message<Name, Version, As>> {
  const catalog = schemaCatalog();
  const { schema } = catalog.layout(name, version);
  const [, api, kind] = /^(.+)(Request|Response)$/.exec(name) ?? [];
  if (api !== undefined) {
    const use = `${kind!.toLowerCase()}s.${api}(${version})`;
    throw new KwireError(`${name} is a ${schema.type}: use ${use}`, { code: "unknown-message" });
  }
  const versions = catalog.versions(name);
  const bodyOf = (version: number): Codec | undefined =>
    versions.includes(version) ? bodyCodec(name, version, options.int64) : undefined;
  const codec = makePrefixedCodec<StructValue>(version, bodyOf, versionPrefix(schema, version, versions));
  return codec as unknown as MessageCodec<Message<Name, Version, As>>;
}

const bodies = new Map<string, Codec>();
const frames = new Map<string, FrameCodec<StructValue>>();

function bodyCodec(name: string, version: number, int64: Int64As = "bigint"): Codec {
  const key = `${name} ${version} ${int64}`;
  let codec = bodies.get(key);
  if (!codec) {
    codec = compile(schemaCatalog().layout(name, version), { int64 });
    bodies.set(key, codec);
  }
  return codec;
}

/** Returns an object that has every API, and asks the catalogue for one only when it is used. */
function byApi(direction: Direction): object {
  const made = new Map<string, unknown>();
  const api = (name: string | symbol): Api | undefined =>
    typeof name === "string" ? schemaCatalog().findApi(name) : undefined;
  return new Proxy(
    {},
    {
      get(_, name) {
        const found = made.has(name as string) ? undefined : api(name);
        if (found) {
          const ofVersion = (version: number, { int64 }: CodecOptions<Int64As> = {}) =>
            frameCodec(found, direction, version, int64);
          made.set(name as string, ofVersion);
        }
        return made.get(name as string);
      },
      has: (_, name) => api(name) !== undefined,
      ownKeys: () => schemaCatalog().apis.map(({ name }) => name),
      getOwnPropertyDescriptor: (_, name) =>
        api(name) && { enumerable: true, configurable: true, writable: false, value: undefined },
    },
  );
}

/**
 * Returns the codec of a request or response whose API is known at run time only.
 * @throws KwireError `unknown-version`
 */
export function frameCodec(api: Api, direction: Direction, version: number, int64?: Int64As): FrameCodec<StructValue> {
  const key = `${api[direction].name} ${version} ${int64}`;
  // JavaScript callers can pass "2", which has the same key as 2.
  const known = Number.isInteger(version) ? frames.get(key) : undefined;
  if (known) return known;
  // First, because it rejects unknown versions.
  const headerVersion = headerVersionOf(schemaCatalog(), api, direction, version);
  const body = bodyCodec(api[direction].name, version, int64);
  const facts = { direction, apiKey: api.apiKey, apiVersion: version, headerVersion };
  const codec = makeFrameCodec<StructValue>(body, facts);
  if (direction === "request")
    Object.defineProperty(codec, "response", { get: () => frameCodec(api, "response", version, int64) });
  frames.set(key, codec);
  return codec;
}
