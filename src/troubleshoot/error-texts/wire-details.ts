import { type Api, type Catalog, describePatchGap, formatVersions, isInPatchGap } from "../../core/catalog/index.ts";
import { hex32 } from "../../core/wire/index.ts";
import { bytesText, keyReasons, numberReasons, quote } from "../../inspect/explanation/index.ts";

/** Reads the numbers and names in a message. Functions get the match and those of its groups that matched. */
interface Detail {
  pattern: RegExp;
  /** Without it, the title is the situation's. */
  title?: string | ((found: string[], catalog: Catalog) => string);
  why: (found: string[], catalog: Catalog) => string[];
}

/** For the situations whose messages have values from the wire, by their IDs. The first pattern that fits counts. */
const DETAILS: Readonly<Record<string, readonly Detail[]>> = {
  "unknown-api": [
    {
      pattern:
        /(?:(?:Unexpected|Unknown|Invalid|Unsupported) api ?key(?:s id)?|Wrong request type)\W{1,3}?(-?\d{1,6})/i,
      title: ([, key = ""], catalog) =>
        catalog.findApi(key) ? `The broker does not support ${enumName(catalog, key)}` : `Unknown API key ${key}`,
      why: ([, key = ""], catalog) => {
        const api = catalog.findApi(key);
        const since = api && catalog.releasesOf(api.request.name, catalog.versions(api.request.name)[0]!)?.first;
        return [...(since ? [`Kafka ${since} and later have this API.`] : []), ...keyReasons(Number(key))];
      },
    },
  ],
  "no-common-version": [
    {
      pattern:
        /Invalid version for API key (\w{1,50}): (-?\d{1,6})|api with key (\d{1,6}) .{0,50}unsupported version (-?\d{1,6})|(?=Unsupported version \d{1,6} for ([\w -]{1,50}) API)\D+(\d+)/i,
      title: ([, key = "", version], catalog) => `The broker does not support ${enumName(catalog, key)} v${version}`,
      why: ([, key = "", version], catalog) => versionReasons(catalog, key, Number(version)),
    },
  ],
  "unreadable-request": [
    {
      pattern: /Error getting request for apiKey:? (-?\w{1,50})(?:,| and) apiVersion:? (-?\d{1,6})/i,
      title: ([, key = "", version = ""], catalog) => `The broker could not read ${enumName(catalog, key)} v${version}`,
      why: ([, key = "", version = ""], catalog) => versionReasons(catalog, key, Number(version)),
    },
    {
      pattern: /Error parsing request header\.? Our best guess of the apiKey(?:Id)? is:? (-?\d{1,6})/i,
      title: ([, key = ""], catalog) =>
        `The broker could not read a request header, perhaps of ${enumName(catalog, key)}`,
      why: ([, key = ""]) => [
        "The header is truncated, or its client ID is longer than the rest.",
        ...keyReasons(Number(key)),
      ],
    },
    {
      pattern: /Invalid client_?id size:? (-?\d{1,6})/i,
      title: "The broker could not read a request header",
      why: ([, size]) => [`Expected the int16 length of the client ID, got ${bytesText(Number(size), 2)}.`],
    },
  ],
  "wrong-correlation-id": [
    {
      pattern:
        /Correlation id for response \((-?\d+)\) does not match request \((-?\d+)\)|Correlation ids? do(?:es)? not match: sent (-?\d+), recv (-?\d+)|correlation id didn't match, wanted (-?\d+), got (-?\d+)|no in-flight requests for node/i,
      why: ([text, ...ids]) => {
        const [sent, got] = /for response/i.test(text!) ? ids.reverse() : ids;
        return [got ? `The response has correlation ID ${got}, the request ${sent}.` : "No request waits for it."];
      },
    },
  ],
  "login-missing": [
    {
      pattern:
        /Unexpected Kafka request of type (\w{1,50}) during SASL handshake|Unexpected request during authentication: (\d{1,6})/i,
      why: ([, key = ""], catalog) => [`Expected SaslHandshake or SaslAuthenticate, got ${enumName(catalog, key)}.`],
    },
  ],
  "unreadable-message": [
    {
      pattern: /Error reading field '?[\w.]{1,100}'?:? ?(?:Error reading field '?[\w.]{1,100}'?:? ?){0,9}(.*)/i,
      title: ([text]) => `A message could not be read at ${text!.match(/(?<=field '?)[\w.]+/gi)!.join(".")}`,
      why: ([, rest = ""]) => {
        const length = /string (?:of )?length (-?\d{1,6})/i.exec(rest)?.[1];
        return length
          ? [`The int16 that was read as a length is ${bytesText(Number(length), 2)}.`]
          : [`The reader says: ${quote(rest)}`];
      },
    },
    {
      pattern:
        /collection of size (-?\d+), but there are only (\d+) bytes|Cnt (-?\d+) out of range|expected (\d+) bytes > (\d+) remaining bytes|byte array of (-?\d+) byte\(s\): only (\d+) byte|invalid (?:compact_)?(?:array|string|byteslice) length(?:: (-?\d+))?/i,
      title: "A length or count does not fit",
      why: ([, got, left]) => (got ? [`The reader got ${got}${left ? `, and ${left} bytes are left` : ""}.`] : []),
    },
    {
      pattern: /non-nullable field (\w{1,100}) was serialized as null/i,
      title: ([, field]) => `${field} is null, but not nullable`,
      why: () => [
        "A compact length of 0, or a length of -1, means null. An empty string or array has the compact length 1.",
      ],
    },
    {
      pattern: /Var(?:int|long) is too long, the most significant bit in the (\d+)th byte is set/i,
      title: "A varint does not end",
      why: ([, count]) => [`Its first ${count} bytes all say that another one follows, so this isn't a varint.`],
    },
  ],
  "wrong-crc": [
    {
      pattern:
        /\(stored crc = (\d+), computed crc = (\d+)\)|CRC didn't match(?: expected (0x[0-9a-f]+) got (0x[0-9a-f]+))?/i,
      why: ([, stored, computed]) => {
        if (Number(stored) === 0)
          return [
            "No writer leaves a CRC of 0: a batch of magic 2 was read as magic 0 or 1. Tell the client the broker's version.",
          ];
        return stored ? [`The batch has ${hex32(Number(stored))}, its bytes give ${hex32(Number(computed))}.`] : [];
      },
    },
  ],
  "value-misfits-schema": [
    {
      pattern: /Error deserializing (Avro|Protobuf|JSON) message for id (\d{1,10})/i,
      title: ([, format, id]) =>
        `${/^a/i.test(format!) ? "An" : "A"} ${format} value with schema ID ${id} could not be read`,
      why: ([, format]) => [
        "The zero byte and the schema ID are there.",
        /^p/i.test(format!)
          ? "The message indexes after the ID may be missing or wrong. For the first message of a schema, they are one zero byte."
          : "The bytes after the ID don't fit that schema, or the schema couldn't be fetched.",
      ],
    },
  ],
  "unsupported-magic": [
    {
      pattern:
        /(?:Unknown|Invalid|Unsupported|Unexpected) (?:magic(?: byte| value| version)?|message set version)[:=]? ?\(?(-?\d+)/i,
      title: ([, magic]) => `The reader does not support magic ${magic}`,
      why: ([, magic]) => [
        magic === "2"
          ? "Magic 2 is the record batch of Kafka 0.11 and later. The reader only knows older formats, or is configured for an older broker."
          : /^[01]$/.test(magic!)
            ? "Magic 0 and 1 are the message sets of Kafka before 0.11."
            : "Magic is 0, 1 or 2: no batch starts here.",
      ],
    },
  ],
  "wrong-size": [
    {
      pattern:
        /(?:Invalid receive|Invalid (?:large )?(?:response|message) size|Invalid frame length|message of length)\D{1,12}?(-?\d{1,19})(?:(?: larger than | \(0\.\.)(\d+))?|frame length exceeds (?=\d+: (\d{1,19}))(\d+)/i,
      why: ([, size = "", limit]) =>
        size === "0"
          ? ["A broker responds with four zero bytes to a SASL token without a header, as after SaslHandshake v0."]
          : numberReasons(BigInt(size), limit ? [[Number(limit), `the limit of ${limit}`]] : undefined),
    },
  ],
};

/** Says what the numbers and names in the message of a situation mean. Undefined if it has none. */
export function wireDetails(
  catalog: Catalog,
  situationId: string,
  text: string,
): { title: string | undefined; why: string[] } | undefined {
  for (const { pattern, title, why } of DETAILS[situationId] ?? []) {
    const found = pattern.exec(text)?.filter((group) => group !== undefined);
    if (found) return { title: typeof title === "function" ? title(found, catalog) : title, why: why(found, catalog) };
  }
  return undefined;
}

/** An API by its key, or by the name that Java's enumeration has for it. */
function enumApi(catalog: Catalog, name: string): Api | undefined {
  return catalog.findApi(name.replace(/(?<=.)[_ -]/g, ""));
}

function enumName(catalog: Catalog, name: string): string {
  const api = enumApi(catalog, name);
  return api ? `${api.name} (API key ${api.apiKey})` : `API key ${name}, which is unknown`;
}

function versionReasons(catalog: Catalog, key: string, version: number): string[] {
  const api = enumApi(catalog, key);
  if (!api) return [`No API has the key ${key}.`];
  const releases = catalog.releasesOf(api.request.name, version);
  if (!releases)
    return [`${api.name} has versions ${formatVersions(catalog.versions(api.request.name))}, not ${version}.`];
  const support = `Kafka ${releases.first} to ${releases.last} support v${version}`;
  if (isInPatchGap(api.request.name, version)) return [`${support}, with one exception. ${describePatchGap()}`];
  return [`${support}. Other brokers don't.`];
}
