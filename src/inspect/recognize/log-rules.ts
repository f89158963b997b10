import { type Api, type Catalog, formatVersions } from "../../core/catalog/index.ts";
import { hex32 } from "../../core/wire/index.ts";
import { bytesText, keyReasons, numberReasons } from "./numbers.ts";
import { quote } from "./quote.ts";

/** Explanation of log lines that match a pattern. Functions get the match and those of its groups that matched. */
interface LogRule {
  pattern: RegExp;
  title: string | ((found: string[], catalog: Catalog) => string);
  why: string | ((found: string[], catalog: Catalog) => string[]);
  advice: string[];
}

const OTHER_SCHEMA = "Writer and reader may use different versions or headers. Paste the bytes to see which ones fit.";
const NO_KAFKA =
  "The bytes may belong to another protocol, or the reader lost its place in the stream. Look at the first bytes of the connection.";

/** Lines of clients and brokers, the more specific ones first. */
export const LOG_RULES: readonly LogRule[] = [
  {
    pattern: /(?:(?:Unexpected|Unknown|Invalid|Unsupported) api ?key(?:s id)?|Wrong request type)\W{1,3}?(-?\d{1,6})/i,
    title: ([, key = ""], catalog) =>
      catalog.findApi(key) ? `The broker does not support ${enumName(catalog, key)}` : `Unknown API key ${key}`,
    why: ([, key = ""], catalog) => {
      const api = catalog.findApi(key);
      const since = api && catalog.releasesOf(api.request.name, catalog.versions(api.request.name)[0]!)?.first;
      return [...(since ? [`Kafka ${since} and later have this API.`] : []), ...keyReasons(Number(key))];
    },
    advice: ["kwire list shows Kafka's APIs, and which listeners have them."],
  },
  {
    pattern:
      /Invalid version for API key (\w{1,50}): (-?\d{1,6})|api with key (\d{1,6}) .{0,50}unsupported version (-?\d{1,6})|(?=Unsupported version \d{1,6} for ([\w -]{1,50}) API)\D+(\d+)/i,
    title: ([, key = "", version], catalog) => `The broker does not support ${enumName(catalog, key)} v${version}`,
    why: ([, key = "", version], catalog) => versionReasons(catalog, key, Number(version)),
    advice: ["Tell the client the broker's version, or update the older side."],
  },
  {
    pattern: /Error getting request for apiKey:? (-?\w{1,50})(?:,| and) apiVersion:? (-?\d{1,6})/i,
    title: ([, key = "", version = ""], catalog) => `The broker could not read ${enumName(catalog, key)} v${version}`,
    why: ([, key = "", version = ""], catalog) => versionReasons(catalog, key, Number(version)),
    advice: [OTHER_SCHEMA],
  },
  {
    pattern: /Error parsing request header\.? Our best guess of the apiKey(?:Id)? is:? (-?\d{1,6})/i,
    title: ([, key = ""], catalog) =>
      `The broker could not read a request header, perhaps of ${enumName(catalog, key)}`,
    why: ([, key = ""]) => [
      "The header is truncated, or its client ID is longer than the rest.",
      ...keyReasons(Number(key)),
    ],
    advice: [
      "client_id has an int16 length in every header version. Header v2 has tagged fields (00) after it.",
      NO_KAFKA,
    ],
  },
  {
    pattern: /Invalid client_?id size:? (-?\d{1,6})/i,
    title: "The broker could not read a request header",
    why: ([, size]) => [`Expected the int16 length of the client ID, got ${bytesText(Number(size), 2)}.`],
    advice: [NO_KAFKA],
  },
  {
    pattern:
      /Correlation id for response \((-?\d+)\) does not match request \((-?\d+)\)|Correlation ids? do(?:es)? not match: sent (-?\d+), recv (-?\d+)|correlation id didn't match, wanted (-?\d+), got (-?\d+)|no in-flight requests for node/i,
    title: "A response does not belong to the request that waits for one",
    why: ([text, ...ids]) => {
      const [sent, got] = /for response/i.test(text!) ? ids.reverse() : ids;
      return [got ? `The response has correlation ID ${got}, the request ${sent}.` : "No request waits for it."];
    },
    advice: [
      "Brokers answer in the order of the requests. A request timed out before its response came, two threads write to one connection, or a proxy mixes connections.",
    ],
  },
  {
    pattern:
      /Unexpected Kafka request of type (\w{1,50}) during SASL handshake|Unexpected request during authentication: (\d{1,6})/i,
    title: "A request came before the login was complete",
    why: ([, key = ""], catalog) => [`Expected SaslHandshake or SaslAuthenticate, got ${enumName(catalog, key)}.`],
    advice: [
      "The listener uses SASL and the client doesn't: set security.protocol to SASL_PLAINTEXT or SASL_SSL, sasl.mechanism and sasl.jaas.config.",
    ],
  },
  {
    pattern:
      /unrecognized SSL message|plaintext connection\?|wrong version number|not an SSL\/TLS record|does not look like a TLS handshake/i,
    title: "The TLS handshake failed",
    why: "The other side answered without TLS: it is a plaintext listener.",
    advice: ["Use the port of a TLS listener, or set security.protocol to PLAINTEXT or SASL_PLAINTEXT."],
  },
  {
    pattern: /SSLHandshakeException|SSL handshake failed|certificate_unknown|unable to find valid certification path/i,
    title: "The TLS handshake failed",
    why: "One side does not trust the other's certificate, or they have no TLS version or cipher in common.",
    advice: [
      "Check the truststore, and that the certificate names the host you connect to (ssl.endpoint.identification.algorithm).",
    ],
  },
  {
    pattern: /OutOfMemoryError(?:(?!OutOf).){0,1000}NetworkReceive/s,
    title: "Out of memory: bytes of another protocol were read as a message size",
    why: "A TLS alert, for example, starts with the bytes of 352518912.",
    advice: ["Set security.protocol to SSL or SASL_SSL for a TLS listener. More memory does not help."],
  },
  {
    pattern: /Error reading field '?[\w.]{1,100}'?:? ?(?:Error reading field '?[\w.]{1,100}'?:? ?){0,9}(.{0,200})/i,
    title: ([text]) => `A message could not be read at ${text!.match(/(?<=field '?)[\w.]+/gi)!.join(".")}`,
    why: ([, rest = ""]) => {
      const length = /string (?:of )?length (-?\d{1,6})/i.exec(rest)?.[1];
      return length
        ? [`The int16 that was read as a length is ${bytesText(Number(length), 2)}.`]
        : [`The reader says: ${quote(rest)}`];
    },
    advice: [OTHER_SCHEMA],
  },
  {
    pattern: /Protocol parse failure for ApiVersions? v\d{1,2}\S{0,9} at \d\/6\b|Api(?:Array|Key)Cnt -1 out of range/i,
    title: "The broker does not support this version of ApiVersions",
    why: "It answers in v0, with error 35 and no APIs: 00 23 00 00 00 00. Read as v3 or later, these bytes have no array.",
    advice: ["The client asks again with a version that the broker supports. If it then works, ignore this line."],
  },
  {
    pattern:
      /collection of size (-?\d+), but there are only (\d+) bytes|Cnt (-?\d+) out of range|expected (\d+) bytes > (\d+) remaining bytes|byte array of (-?\d+) byte\(s\): only (\d+) byte|invalid (?:compact_)?(?:array|string|byteslice) length(?:: (-?\d+))?/i,
    title: "A length or count does not fit",
    why: ([, got, left]) => (got ? [`The reader got ${got}${left ? `, and ${left} bytes are left` : ""}.`] : []),
    advice: [
      "Compact arrays and strings store their length plus one.",
      "At the end of a Fetch response a truncated batch is normal: brokers stop at the limit of bytes.",
      OTHER_SCHEMA,
    ],
  },
  {
    pattern: /non-nullable field (\w{1,100}) was serialized as null/i,
    title: ([, field]) => `${field} is null, but not nullable`,
    why: "A compact length of 0, or a length of -1, means null. An empty string or array has the compact length 1.",
    advice: ["An ApiVersions response in v0 (error 35) looks like this if you read it as v3 or later.", OTHER_SCHEMA],
  },
  {
    pattern: /Var(?:int|long) is too long, the most significant bit in the (\d+)th byte is set/i,
    title: "A varint does not end",
    why: ([, count]) => [`Its first ${count} bytes all say that another one follows, so this isn't a varint.`],
    advice: [OTHER_SCHEMA],
  },
  {
    pattern:
      /\(stored crc = (\d+), computed crc = (\d+)\)|CRC didn't match(?: expected (0x[0-9a-f]+) got (0x[0-9a-f]+))?/i,
    title: "A record batch has a wrong CRC",
    why: ([, stored, computed]) => {
      if (Number(stored) === 0)
        return [
          "No writer leaves a CRC of 0: a batch of magic 2 was read as magic 0 or 1. Tell the client the broker's version.",
        ];
      return stored ? [`The batch has ${hex32(Number(stored))}, its bytes give ${hex32(Number(computed))}.`] : [];
    },
    advice: [
      "Magic 2 has a CRC-32C from attributes to the end; magic 0 and 1 have a CRC-32 from magic on. Paste the batch to see which mistake it is.",
    ],
  },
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
    advice: ["Check that producer and consumer use the same registry. Paste the value to see what it is."],
  },
  {
    pattern: /Corrupt (?:time )?index found|Found a corrupted index file/i,
    title: "A broker found a damaged index",
    why: "That is common after an unclean stop. The broker rebuilds the index from its segment.",
    advice: ["If it happens again, check the disk. kwire log FOLDER checks all indexes and segments."],
  },
  {
    pattern: /Malformed line in checkpoint file/i,
    title: "A checkpoint file is damaged",
    why: "It has a version, a count, and a line for each entry. A full disk or a crash can leave something else.",
    advice: ["kwire log FILE finds the line."],
  },
  {
    pattern:
      /CommitFailedException|ommit cannot be completed since|poll timeout has expired|maximum poll interval \(\d+ms\) exceeded/i,
    title: "The consumer was removed from its group",
    why: "It usually took longer than max.poll.interval.ms between two polls. Another member now gets its records again.",
    advice: ["Raise max.poll.interval.ms, or lower max.poll.records."],
  },
  {
    pattern: /Expiring \d+ record|Local: Message timed out/i,
    title: "The producer gave up on records",
    why: "No broker confirmed them within delivery.timeout.ms. That includes the time in the producer's own queue.",
    advice: [
      "Check that the partition's leader can be reached. If the producer is only faster than the broker, raise delivery.timeout.ms.",
    ],
  },
  {
    pattern: /Unknown magic byte!|Error deserializing (?:Avro|Protobuf|JSON) message for id -1/i,
    title: "A value was not written by a Schema Registry serializer",
    why: "Such values start with a zero byte and the schema ID, an int32. This is not the magic of record batches.",
    advice: ["Use the deserializer that matches the producer. Paste the value to see what it is."],
  },
  {
    pattern: /Magic v[01] does not support record headers/i,
    title: "Record headers need magic 2",
    why: "Kafka 0.11 and later write magic 2.",
    advice: ["Raise message.format.version to 0.11 or later, update the broker, or send no headers."],
  },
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
    advice: [
      "The version of Fetch decides which format a broker sends. Tell the client the broker's version, or update the client.",
    ],
  },
  {
    pattern:
      /Incorrect declared batch size|Found invalid record count|Invalid record size: expected|less than the minimum record overhead/i,
    title: "A record batch has a wrong length or count",
    why: "Its records don't match its header, or no batch starts here.",
    advice: [
      "Paste the batch to see which record is wrong.",
      "After a crash, a segment can end with zeros. Recovery removes them.",
    ],
  },
  {
    pattern: /lz4: invalid header checksum/i,
    title: "An lz4 frame has a wrong header checksum",
    why: "Messages of magic 0 have a checksum that lz4 libraries reject (KIP-57).",
    advice: ["Tell the client the broker's version, so that it gets a newer format."],
  },
  {
    pattern: /Unknown control (?:batch )?record version/i,
    title: "A control record could not be read",
    why: "Its key starts with the version, an int16 of 0. The reader was not at the key, or this isn't a control batch.",
    advice: ["Paste the batch to see its attributes and its key."],
  },
  {
    pattern: /not present in metadata after|Timed out waiting for a node|Local: timed out/i,
    title: "The client timed out",
    why: "The Java client throws the same exception for a broker's REQUEST_TIMED_OUT.",
    advice: ["Check that the topic exists, and that the client can reach the addresses in advertised.listeners."],
  },
  {
    pattern: /does not support the (?:required|requested)(?: API)? version|Required feature not supported by broker/i,
    title: "Client and broker have no version in common for a request",
    why: "The broker lacks a field or version that was asked for (error 35).",
    advice: ["kwire compat CLIENT BROKER shows the versions that each API uses."],
  },
  {
    pattern: /bytes when serialized which is larger than/,
    title: "The producer refused a record that is too large",
    why: "The record never reached the broker, so a higher limit there isn't enough.",
    advice: ["Raise the producer's max.request.size, or its buffer.memory if the message names that."],
  },
  {
    pattern:
      /Bootstrap broker .{0,200}disconnected|Connection to node -?\d+ .{0,60}could not be established|Broker may not be available|Connection refused|ECONNREFUSED|disconnected while requesting|run out of available brokers|NoBrokersAvailable|Local: (?:Broker transport|All broker conn)/i,
    title: "The client could not reach a broker",
    why: "Nothing listens at this address, or the listener uses another security protocol and closes the connection.",
    advice: [
      "Check advertised.listeners: clients connect to the addresses in the Metadata response, not to the bootstrap address.",
    ],
  },
  {
    pattern:
      /Buffer ?Under(?:flow|run)|Local: (?:Partial response|Bad message format|Read underflow)|insufficient data to decode packet|Protocol parse failure|unpack(?:_from)? requires a|unpack failed|not enough input, need|ERR_BUFFER_OUT_OF_BOUNDS|EOFException|unexpected end of (?:data|buffer|input)/i,
    title: "A message ended before the reader was done",
    why: "A field is missing, a length or count is too high, or the schema is another one.",
    advice: [
      "In flexible versions, the usual cause is a missing byte of tagged fields (00) at the end of a struct or header.",
      OTHER_SCHEMA,
    ],
  },
  {
    pattern: /unread bytes|remaining data after|bytes remaining: \d/i,
    title: "The reader was done before the message ended",
    why: "The writer used a higher version, or the reader skipped the tagged fields.",
    advice: [OTHER_SCHEMA],
  },
];

/** For a size that isn't the start of another protocol. */
export const WRONG_SIZE: LogRule = {
  pattern:
    /(?:Invalid receive|Invalid (?:response|message) size|message of length)\D{1,12}?(-?\d{1,19})(?:(?: larger than | \(0\.\.)(\d+))?|frame length exceeds (?=\d+: (\d{1,19}))(\d+)/i,
  title: "A message size is out of range",
  why: ([, size = "", limit]) =>
    size === "0"
      ? ["A broker responds with four zero bytes to a SASL token without a header, as after SaslHandshake v0."]
      : numberReasons(BigInt(size), limit ? [[Number(limit), `the limit of ${limit}`]] : undefined),
  advice: ["If the size is near the limit, raise the limit. Otherwise the reader lost its place in the stream."],
};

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
  return releases
    ? [`Kafka ${releases.first} to ${releases.last} support v${version}. Other brokers don't.`]
    : [`${api.name} has versions ${formatVersions(catalog.versions(api.request.name))}, not ${version}.`];
}
