import { API_KEYS, type ApiVersionRanges, isSameRanges } from "../catalog/index.ts";
import { decode, formatJson, isObject, type JsonObject, type JsonValue, parseJson } from "../codec/index.ts";
import { checkSpelling, KwireError, type WireError } from "../error/index.ts";
import { resolveLayout } from "../layout/index.ts";
import { type MessageSchema, VersionRange } from "../schema/index.ts";
import { decodeLeniently } from "../text/index.ts";
import { fromHex, Reader } from "../wire/index.ts";
import { hasOwnSize } from "./frame.ts";

/** The content of an ApiVersions response. */
export interface AdvertisedApis {
  /** 0, or an error code. With 35, the server doesn't support the request's version, and may only list ApiVersions. */
  errorCode: number;
  /** Includes unknown API keys. */
  versions: ApiVersionRanges;
  /** Faults that no broker's response has: an API that is listed twice, or an empty range. */
  warnings: string[];
  /** Possible versions of the response, in order. Empty for JSON that doesn't contain it. */
  responseVersions: readonly number[];
  /** Form of the input: `size, header and body`, `header and body`, `body alone` or `JSON`. */
  form: string;
  /** Other ways to read the same bytes that give another result: `v0 as body alone`. */
  otherForms: readonly string[];
}

/** Far more than any server sends. */
const MAX_BYTES = 1 << 20;
const SIZE_BYTES = 4;
/** ResponseHeader v0, which this response has at every version. */
const HEADER_BYTES = 4;
const FRAMED = "size, header and body";

/**
 * Reads an ApiVersions response: bytes, their hex digits, or JSON as `kwire decode --json` and Kafka's request log
 * write it.
 * @param schema of ApiVersionsResponse
 * @throws KwireError `syntax`, `malformed`, `invalid-value` or `limit` for anything else
 */
export function readApiVersions(schema: MessageSchema, input: Uint8Array): AdvertisedApis {
  if (input.length === 0) throw new KwireError("expected an ApiVersions response, got nothing", { code: "truncated" });
  // Text never has a zero byte, and a response always does.
  if (input.includes(0)) return apiVersionsFromBytes(schema, input);
  const text = decodeLeniently(input);
  const digits = text.replace(/\s+/g, "");
  if (/^[0-9a-f]+$/i.test(digits)) {
    const bytes = fromHex(digits);
    if (bytes) return apiVersionsFromBytes(schema, bytes);
    throw new KwireError(`expected two hex digits for each byte, got ${digits.length}`, { code: "syntax" });
  }
  return apiVersionsFromJson(parseJson(jsonIn(text)));
}

interface Fit extends Omit<AdvertisedApis, "form" | "otherForms" | "responseVersions"> {
  version: number;
  form: string;
}

/**
 * Reads the bytes of an ApiVersions response. They don't say their version, so every version is tried: with size and
 * header, with the header alone, and without both. All bytes must be used.
 */
function apiVersionsFromBytes(schema: MessageSchema, bytes: Uint8Array): AdvertisedApis {
  if (bytes.length > MAX_BYTES)
    throw new KwireError(`expected an ApiVersions response of at most ${MAX_BYTES} bytes, got ${bytes.length}`, {
      code: "limit",
    });
  const fits: Fit[] = [];
  let furthest: { error: WireError; form: string } | undefined;
  for (const { form, start } of formsOf(bytes)) {
    for (const version of schema.validVersions) {
      const layout = resolveLayout(schema, version);
      const { value, end, error } = decode(layout, bytes, { start, subject: `ApiVersions response v${version}` });
      if (error && (furthest?.error.byteOffset ?? -1) < (error.byteOffset ?? 0)) furthest = { error, form };
      if (!error && end === bytes.length)
        fits.push({ version, form, ...advertisedApis(value as unknown as JsonValue) });
    }
  }
  // A reading with warnings is less likely to be right.
  fits.sort((a, b) => a.warnings.length - b.warnings.length);
  const [best] = fits;
  if (!best) throw noResponse(schema, bytes, furthest);
  const isAlike = (fit: Fit): boolean => fit.form === best.form && isSameRanges(fit.versions, best.versions);
  return {
    errorCode: best.errorCode,
    versions: best.versions,
    warnings: best.warnings,
    form: best.form,
    responseVersions: fits.filter(isAlike).map(({ version }) => version),
    otherForms: fits.filter((fit) => !isAlike(fit)).map(({ version, form }) => `v${version} as ${form}`),
  };
}

function noResponse(
  { validVersions }: MessageSchema,
  bytes: Uint8Array,
  furthest: { error: WireError; form: string } | undefined,
): KwireError {
  const count = `${bytes.length} ${bytes.length === 1 ? "byte" : "bytes"}`;
  const reason = `expected an ApiVersions response v${validVersions}, got ${count} that don't fit any version`;
  const size = bytes.length > SIZE_BYTES ? new Reader(bytes).int32() : 0;
  const left = bytes.length - SIZE_BYTES;
  const isSize = size > HEADER_BYTES && size <= MAX_BYTES && furthest?.form !== FRAMED;
  const failure = furthest && `read as ${furthest.form}: ${furthest.error.message}`;
  const hint = isSize
    ? `if the first 4 bytes are the size, expected ${size} more bytes, got ${left}`
    : (failure ?? "every version leaves some bytes unread");
  return new KwireError(reason, { code: "malformed", hint });
}

function formsOf(bytes: Uint8Array): { form: string; start: number }[] {
  const framed = { form: FRAMED, start: SIZE_BYTES + HEADER_BYTES };
  if (bytes.length >= framed.start && hasOwnSize(bytes)) return [framed];
  return [
    { form: "header and body", start: HEADER_BYTES },
    { form: "body alone", start: 0 },
  ].filter(({ start }) => start <= bytes.length);
}

/** Returns the JSON in a text that may be a log: the line that holds this response, from its first brace to its last. */
function jsonIn(text: string): string {
  const trimmed = text.trim();
  if (trimmed.startsWith("{") && !/\}\s*\n\s*\{/.test(trimmed)) return text;
  const lines = trimmed.split("\n").filter((line) => line.includes("{"));
  const responses = lines.filter((line) => /"requestApiKey"\s*:\s*18\b/.test(line));
  // A node with both roles logs its controller's responses first. Only a broker's complete response lists Produce.
  const line = responses.find((line) => /"apiKey"\s*:\s*0\b/.test(line)) ?? responses[0] ?? lines[0];
  if (line === undefined)
    throw new KwireError("expected bytes, hex digits or JSON", {
      code: "syntax",
      hint: 'JSON has an object with "apiKeys"',
    });
  return line.slice(line.indexOf("{"), line.lastIndexOf("}") + 1 || undefined);
}

function apiVersionsFromJson(json: JsonValue): AdvertisedApis {
  const outer = asObject(json);
  const { requestApiKey, requestApiVersion } = asObject(outer.requestHeader);
  if (requestApiKey !== undefined && requestApiKey !== API_KEYS.ApiVersions)
    throw new KwireError(`expected an ApiVersions response (API key 18), got API key ${requestApiKey}`, {
      code: "invalid-value",
      location: "requestHeader.requestApiKey",
    });
  return {
    ...advertisedApis(outer.response ?? outer.body ?? json),
    responseVersions: typeof requestApiVersion === "number" ? [requestApiVersion] : [],
    form: "JSON",
    otherForms: [],
  };
}

/** Returns the APIs in a response's value, decoded or from JSON: both have the same shape. */
function advertisedApis(response: JsonValue): Pick<AdvertisedApis, "errorCode" | "versions" | "warnings"> {
  const { apiKeys, errorCode = 0 } = withKeys(response, ["apiKeys", "errorCode"]);
  if (!Array.isArray(apiKeys))
    throw invalid("apiKeys", "expected a list of APIs, as in an ApiVersions response", apiKeys);
  const versions = new Map<number, VersionRange>();
  const warnings: string[] = [];
  const twice = new Set<number>();
  for (const [i, item] of apiKeys.entries()) {
    const { apiKey, minVersion, maxVersion } = withKeys(item, ["apiKey", "minVersion", "maxVersion"], `apiKeys[${i}]`);
    const key = int16(apiKey, `apiKeys[${i}].apiKey`);
    const range = VersionRange.of(
      int16(minVersion, `apiKeys[${i}].minVersion`),
      int16(maxVersion, `apiKeys[${i}].maxVersion`),
    );
    if (range.isEmpty) warnings.push(`API ${key}: the range from ${minVersion} to ${maxVersion} is empty`);
    else if (range.lowest < 0) warnings.push(`API ${key}: ${range.lowest} is not a version, the lowest is 0`);
    if (versions.has(key)) twice.add(key);
    else if (!range.isEmpty) versions.set(key, range);
  }
  if (twice.size > 0)
    warnings.push(`APIs listed more than once, only the first entry counts: ${[...twice].join(", ")}`);
  return { errorCode: int16(errorCode, "errorCode"), versions, warnings };
}

function int16(value: JsonValue | undefined, path: string): number {
  if (typeof value === "number" && Number.isInteger(value) && Math.abs(value) <= 32768) return value;
  throw invalid(path, "expected a 16-bit integer", value);
}

function invalid(path: string, expected: string, value: JsonValue | undefined): KwireError {
  const got = value === undefined ? "nothing" : formatJson(value).slice(0, 40);
  return new KwireError(`${expected}, got ${got}`, { code: "invalid-value", location: path });
}

/** Newer brokers add fields, so only misspelled keys are errors. */
function withKeys(value: JsonValue, keys: readonly string[], path?: string): JsonObject {
  const object = asObject(value);
  checkSpelling(object, keys, path);
  return object;
}

function asObject(value: JsonValue | undefined): JsonObject {
  return isObject(value) ? value : {};
}
