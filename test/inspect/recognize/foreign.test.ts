import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { decodeFrame, encodeFrame } from "../../../src/core/protocol/index.ts";
import { encodeBatch } from "../../../src/core/records/index.ts";
import { encodeUtf8, fromHex } from "../../../src/core/wire/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";

const catalog = defaultCatalog();
const ascii = (text: string): Uint8Array => encodeUtf8(text);
const hex = (text: string): Uint8Array => fromHex(text.replaceAll(" ", ""))!;

describe("another protocol is named, with the reason and advice", () => {
  test.each([
    ["TLS ClientHello", hex("16030102000100 01fc0303 00112233")],
    ["TLS alert", hex("15030300020228")],
    ["TLS application data", hex("1703030020 00112233445566778899")],
    ["HTTP request", ascii("GET /metrics HTTP/1.1\r\nHost: kafka:9092\r\n\r\n")],
    ["HTTP response", ascii("HTTP/1.1 400 Bad Request\r\n\r\n")],
    ["SSH banner", ascii("SSH-2.0-OpenSSH_9.6\r\n")],
    ["PROXY protocol header, version 1", ascii("PROXY TCP4 10.0.0.1 10.0.0.2 5555 9092\r\n")],
    ["Kerberos token (GSSAPI)", hex("608202a8 06092a864886f712010202 01006e82029730820293a0030201")],
    ["PROXY protocol header, version 2", hex("0d0a0d0a000d0a515549540a 2111000c 0a000001 0a000002 15b3 2384")],
    ["PostgreSQL SSLRequest", hex("0000000804d2162f")],
    ["Redis command", ascii("*1\r\n$4\r\nPING\r\n")],
  ])("%s", (what, bytes) => {
    const [verdict] = explain(catalog, bytes.some((byte) => byte < 9) ? bytes : `[${bytes.join(", ")}]`).verdicts;
    expect(verdict).toMatchObject({ title: what, kind: "foreign" });
    expect(verdict!.why[0]).toMatch(/^Not Kafka: /);
    expect(verdict!.advice[0]!.length).toBeGreaterThan(20);
  });

  test("a ClientHello's server name is shown", () => {
    const name = "broker.example.com";
    const nameHex = Buffer.from(name).toString("hex");
    const list = `00${name.length.toString(16).padStart(4, "0")}${nameHex}`;
    const sni = `0000${(list.length / 2 + 2).toString(16).padStart(4, "0")}${(list.length / 2).toString(16).padStart(4, "0")}${list}`;
    const body =
      `0303${"11".repeat(32)}00 0002 1301 0100 ${(sni.length / 2).toString(16).padStart(4, "0")}${sni}`.replaceAll(
        " ",
        "",
      );
    const handshake = `01${(body.length / 2).toString(16).padStart(6, "0")}${body}`;
    const [verdict] = explain(
      catalog,
      hex(`160301${(handshake.length / 2).toString(16).padStart(4, "0")}${handshake}`),
    ).verdicts;
    expect(verdict!.why[0]).toContain("it asks for broker.example.com");
  });
});

describe("numbers and lines of logs", () => {
  test.each([
    ["Invalid receive (size = 369295617 larger than 104857600)", /TLS ClientHello/],
    [
      "org.apache.kafka.common.network.InvalidReceiveException: Invalid receive (size = 1195725856 larger than 524288)",
      /HTTP request/,
    ],
    ["369295621", /Netty adds the 4 bytes.*TLS|TLS/s],
    [
      "io.netty.handler.codec.TooLongFrameException: Adjusted frame length exceeds 104857600: 369295621 - discarded",
      /Netty adds/,
    ],
    ["Receive failed: Invalid response size 1213486160 (0..100000000): increase receive.message.max.bytes", /HTTP/],
    ["Unexpected api key: 117", /Unknown API key 117[\s\S]*SASL\/PLAIN token/],
    ["Error getting request for apiKey: LIST_OFFSETS, apiVersion: 8, connectionId: 1", /Kafka 3\.5 to 4\.4 support v8/],
    ["Invalid receive (size = 218762506 larger than 104857600)", /PROXY protocol header, version 2/],
    ["Invalid receive (size = 1347571544 larger than 104857600)", /PROXY protocol header, version 1/],
    ["Invalid receive (size = 707857674 larger than 104857600)", /Redis/],
    ["Invalid receive (size = 2065853043 larger than 104857600)", /start of JSON/],
    ["Invalid receive (size = 1414418768 larger than 104857600)", /text that starts with "TNQP"/],
    ["Invalid receive (size = 4194304 larger than 524288)", /00 40 00 00[\s\S]*In little-endian order it is 16384/],
    ["Invalid receive (size = -1431655766)", /aa aa aa aa[\s\S]*lost its place/],
    ["Receive failed: Invalid response size 100000039 (0..100000000)", /It is 39 above the limit of 100000000/],
    ["TooLongFrameException: Adjusted frame length exceeds 8192: 8246 - discarded", /It is 54 above the limit of 8192/],
    ["TooLongFrameException: Adjusted frame length exceeds 5253120: 1195725860 - discarded", /HTTP request/],
    [
      "Receive failed: Invalid message size 1213486156 (0..1000000000): increase",
      /HTTP response[\s\S]*subtracts the 4 bytes of the correlation ID/,
    ],
    ["kafka: error decoding packet: message of length 1213486160 too large or too small", /HTTP response/],
    ["kafka: error decoding packet: message of length 0 too large or too small", /SASL token without a header/],
    ["received frame with size in bytes: 369296129 but maximum size in bytes is: 104857600", /TLS ClientHello/],
    ["InvalidRequestException: Unknown API key 1234", /PostgreSQL/],
    ["Unexpected api key: -173", /SMB/],
    ["InvalidRequestException: Unknown API key 27265", /Kerberos/],
    ["Unexpected api key: 28204", /"n,"[\s\S]*SCRAM or SASL\/OAUTHBEARER/],
    ["Unexpected api key: 24706", /GSSAPI/],
    [
      "kafka.common.KafkaException: Wrong request type 18",
      /does not support ApiVersions \(API key 18\)[\s\S]*Kafka 0\.10\.0 and later/,
    ],
    [
      "Error parsing request header. Our best guess of the apiKey is: 18",
      /header, perhaps of ApiVersions \(API key 18\)/,
    ],
    [
      "Error getting request for apiKey: FETCH, apiVersion: 99, connectionId: 1",
      /Fetch \(API key 1\) v99[\s\S]*has versions 0-/,
    ],
    ["std::runtime_error (Invalid client_id size -7530)", /length of the client ID, got e2 96/],
    ["std::runtime_error (Unexpected request during authentication: 3)", /Expected SaslHandshake.*got Metadata/],
    ["CorrelationIdError: Correlation ids do not match: sent 1, recv 2", /correlation ID 2, the request 1/],
    ["correlation ID didn't match, wanted 30, got 31", /correlation ID 31, the request 30/],
    ["IllegalStateException: There are no in-flight requests for node -1", /No request waits for it/],
    [
      "SSL handshake failed Caused by: SSLException: Unrecognized SSL message, plaintext connection?",
      /plaintext listener/,
    ],
    ["OutOfMemoryError: Java heap space\n\tat o.a.k.common.network.NetworkReceive.readFrom", /TLS alert/],
    [
      "SchemaException: Error reading field 'brokers': Error reading field 'host': Error reading string of length 12601, only 1745 bytes available",
      /at brokers\.host[\s\S]*31 39, as text "19"/,
    ],
    ["Error reading field 'metadata': String length -16913 cannot be negative", /bd ef/],
    [
      "Protocol parse failure for ApiVersion v3(flex) at 3/6 (rd_kafka_handle_ApiVersion:2118)",
      /responds with ApiVersions v0/,
    ],
    ["TopicArrayCnt 4503599 out of range", /does not fit[\s\S]*got 4503599/],
    ["kafkahost:9092/1: expected 417 bytes > 249 remaining bytes", /got 417, and 249 bytes are left/],
    ["Remaining data after message set parse: 335 bytes", /done before the message ended/],
    [
      "[2020-08-27 13:30:53] ERROR Error: Got non-zero number of bytes remaining: 1993",
      /done before the message ended/,
    ],
    ["struct.error: unpack requires a buffer of 4 bytes", /ended before the reader was done/],
    [
      "RangeError [ERR_BUFFER_OUT_OF_BOUNDS]: Attempt to access memory outside buffer bounds",
      /ended before the reader was done/,
    ],
    [
      "Varint is too long, the most significant bit in the 5th byte is set, converted value: 8000",
      /A varint does not end/,
    ],
    ["Message is corrupt (stored crc = 978447105, computed crc = 4105360175)", /0x3a51eb01/],
    ["CRC didn't match expected 0x0 got 0xe38a6876", /No writer leaves a CRC of 0/],
    ["kafka: error decoding packet: unknown magic byte (2)", /record batch of Kafka 0\.11/],
    ["KafkaJSUnsupportedMagicByteInMessageSet: Unsupported message set version (2)", /does not support magic 2/],
    ["Kafka::Error: Invalid magic byte: 57", /Magic is 0, 1 or 2/],
    ["Magic v1 does not support record headers", /Record headers need magic 2/],
    ["InvalidRecordException: Incorrect declared batch size, premature EOF reached", /wrong length or count/],
    ["This message has failed its CRC checksum, exceeds the valid size", /wrong CRC/],
    ["SerializationException: Unknown magic byte!", /not written by a Schema Registry serializer/],
    ["KafkaErrorException: [10753] Unknown(10753)", /Unknown error code 10753[\s\S]*2a 01/],
    ['array(3) { ["offset"]=> int(-1) ["errCode"]=> int(768) }', /In big-endian order they are 3, UNKNOWN_TOPIC/],
    ["unpack(): Type l: not enough input, need 4, have 0 in Int32.php", /ended before the reader was done/],
    ["The Kafka server does not support the requested API version", /no version in common/],
    ["kafka: client has run out of available brokers to talk to: unexpected EOF", /closed before it's ready/],
    ["Unexpected api key: 84", /"T"[\s\S]*SASL\/PLAIN token/],
    [
      "Error getting request for apiKey: 3, apiVersion: 99, connectionId: 1",
      /Metadata \(API key 3\)[\s\S]*has versions 0-1/,
    ],
    ["Correlation id for response (12) does not match request (11)", /correlation ID 12, the request 11/],
    ["java.nio.BufferUnderflowException", /ended before the reader was done/],
    [
      "kafka: error decoding packet: insufficient data to decode packet, more bytes expected",
      /ended before the reader was done/,
    ],
    [
      "SchemaException: Error reading field 'topics': Error reading array of size 1048576, only 21 bytes available",
      /could not be read at topics/,
    ],
    [
      "Tried to allocate a collection of size 100, but there are only 70 bytes remaining.",
      /got 100, and 70 bytes are left/,
    ],
    ["non-nullable field apiKeys was serialized as null", /apiKeys is null/],
    ["Record is corrupt (stored crc = 818561181, computed crc = 3476406114)", /0x30ca409d/],
    ["Unexpected Kafka request of type METADATA during SASL handshake.", /Expected SaslHandshake.*got Metadata/],
    ["javax.net.ssl.SSLException: Unsupported or unrecognized SSL message", /plaintext listener/],
    ["The server returned NOT_LEADER_OR_FOLLOWER", /NOT_LEADER_OR_FOLLOWER \(6\)/],
    ["org.apache.kafka.common.errors.NotLeaderOrFollowerException: …", /NOT_LEADER_OR_FOLLOWER \(6\)/],
    ["Broker: Unknown topic or partition", /UNKNOWN_TOPIC_OR_PARTITION \(3\)/],
    ["Bootstrap broker kafka:9092 (id: -1 rack: null) disconnected", /is a bootstrap address[\s\S]*security\.protocol/],
  ])("%s", (text, what) => {
    const [verdict] = explain(catalog, text).verdicts;
    const { title, situation, why, advice } = verdict!;
    expect([title, situation?.title, ...why, ...(situation?.causes ?? []), ...advice].join("\n")).toMatch(what);
  });

  test("prose has no verdict", () => {
    expect(explain(catalog, "please help, my consumer is slow today").verdicts[0]!.certainty).toBe("unknown");
  });
});

describe("several frames", () => {
  const request = encodeFrame(catalog, {
    api: catalog.api("ApiVersions"),
    direction: "request",
    version: 4,
    header: { correlationId: 77, clientId: "test" },
    body: { clientSoftwareName: "x", clientSoftwareVersion: "1" },
  });
  const response = (version: number, body: Record<string, never> | { errorCode: number }): Uint8Array =>
    encodeFrame(catalog, {
      api: catalog.api("ApiVersions"),
      direction: "response",
      version,
      header: { correlationId: 77 },
      body,
    });
  const join = (...parts: Uint8Array[]): Uint8Array => Uint8Array.from(parts.flatMap((part) => [...part]));

  test("a request and its response are paired by their correlation ID", () => {
    const { frames } = explain(catalog, join(request, response(4, {})));
    expect(frames.map(({ verdicts }) => verdicts[0]!.title)).toEqual([
      "ApiVersions request v4",
      "ApiVersions response v4",
    ]);
    expect(frames[1]!.verdicts[0]!.certainty).toBe("certain");
  });

  test("a fallback response in v0 is explained", () => {
    const { frames } = explain(catalog, join(request, response(0, { errorCode: 35 })));
    expect(frames[1]!.verdicts[0]!.faults.join()).toContain("so it responds in v0 with error 35");
  });

  test("a response with another correlation ID than the only request is noticed", () => {
    const other = response(4, {});
    other[7] = 78;
    const { frames } = explain(catalog, join(request, other));
    expect(frames[1]!.verdicts[0]!.faults[0]).toBe("Expected correlation ID 77, as in the request, got 78.");
  });

  test("the start of an incomplete frame is mentioned", () => {
    const { verdicts } = explain(catalog, join(request, request, request.subarray(0, 16)));
    expect(verdicts[0]!.faults).toEqual(["Frame 3: Truncated: the size is 20, but only 12 bytes follow."]);
  });
});

test("a size in little-endian order is noticed", () => {
  const bytes = encodeFrame(catalog, {
    api: catalog.api("Metadata"),
    direction: "request",
    version: 9,
    header: { correlationId: 1, clientId: "client" },
    body: {},
  });
  new DataView(bytes.buffer, bytes.byteOffset).setInt32(0, bytes.length - 4, true);
  expect(explain(catalog, bytes).verdicts[0]!.faults[0]).toContain("The size is in little-endian order");
});

test("a request log's line becomes bytes again", () => {
  const line =
    '{"isForwarded":false,"requestHeader":{"requestApiKey":3,"requestApiVersion":12,"correlationId":5,"clientId":"adm","requestApiKeyName":"METADATA"},"request":{"topics":[{"topicId":"AAAAAAAAAAAAAAAAAAAAAA","name":"t"}],"allowAutoTopicCreation":true,"includeTopicAuthorizedOperations":false},"response":{"throttleTimeMs":0,"brokers":[],"clusterId":"x","controllerId":1,"topics":[]}}';
  const { verdicts } = explain(catalog, line);
  expect(verdicts.map(({ title }) => title)).toEqual([
    "Metadata request v12, from a request log",
    "Metadata response v12, from a request log",
  ]);
  const { bytes } = verdicts[0]!.decoded!;
  const { header, body } = decodeFrame(catalog, catalog.api("Metadata"), "request", 12, bytes);
  expect(header).toMatchObject({ correlationId: 5, clientId: "adm" });
  expect(body).toMatchObject({ topics: [{ name: "t" }] });
});

test("record batches are recognised", () => {
  const { verdicts } = explain(
    catalog,
    encodeBatch({ baseTimestamp: -1, records: [{ key: null, value: ascii("hello") }] }),
  );
  expect(verdicts[0]).toMatchObject({ kind: "records", title: "Record batch" });
});
