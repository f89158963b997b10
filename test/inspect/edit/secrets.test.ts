import { describe, expect, test } from "vitest";
import { type Direction, defaultCatalog } from "../../../src/core/catalog/index.ts";
import { COMPRESSION_TYPES, loadCodecs } from "../../../src/core/compression/index.ts";
import type { StructValue } from "../../../src/core/layout/index.ts";
import { encodeFrame, encodeMessage } from "../../../src/core/protocol/index.ts";
import { encodeBatch, encodeMessageSet } from "../../../src/core/records/index.ts";
import { kindOf } from "../../../src/core/trace/index.ts";
import { encodeUtf8, toHex } from "../../../src/core/wire/index.ts";
import {
  blankSecrets,
  type Doc,
  idOf,
  openDoc,
  placesIn,
  presetDoc,
  rootOf,
  type Subject,
  type View,
} from "../../../src/inspect/edit/index.ts";
import { randomOf, SEED } from "../../random.ts";

const catalog = defaultCatalog();
await loadCodecs();

const SECRET = "hunter2;Tr0ub4dor&3/correct+horse";
const BYTES = encodeUtf8(SECRET);
/** Shorter pieces may stay in a damaged message, because lengths and small numbers show what is wrong with it. */
const PIECE = 8;
const ROOT_TOPIC = "AAAAAAAAAAAAAAAAAAAAAQ";

function frame(api: string, direction: Direction, version: number, body: StructValue, header: StructValue = {}): Doc {
  const subject: Subject = { kind: "frame", api, direction, version, sizePrefix: true };
  return {
    subject,
    bytes: encodeFrame(catalog, { api: catalog.api(api), direction, version, header, body }),
    locks: [],
  };
}

function message(name: string, version: number, value: StructValue, stored = true): Doc {
  const bytes = encodeMessage(catalog.layout(name, version), value, { stored });
  return { subject: { kind: "message", name, version, stored }, bytes, locks: [] };
}

function produce(records: Uint8Array, topic = "orders"): Doc {
  return frame("Produce", "request", 9, { topicData: [{ name: topic, partitionData: [{ index: 0, records }] }] });
}

function config(name: string, value = SECRET): Doc {
  return frame("IncrementalAlterConfigs", "request", 1, {
    resources: [{ resourceType: 4, resourceName: "1", configs: [{ name, configOperation: 0, value }] }],
  });
}

/** A record of the metadata log, as a Fetch response of a controller has it. */
function metadata(name: string, value: StructValue, compression: (typeof COMPRESSION_TYPES)[number]): Doc {
  const record = message(name, 0, value).bytes;
  const records = encodeBatch({ compression, records: [{ key: null, value: record }] });
  return frame("Fetch", "response", 17, { responses: [{ topicId: ROOT_TOPIC, partitions: [{ records }] }] });
}

function withBytes(doc: Doc, change: (bytes: Uint8Array) => Uint8Array): Doc {
  return { ...doc, bytes: change(doc.bytes.slice()) };
}

function sasl(token: string): Doc {
  return frame("SaslAuthenticate", "request", 2, { authBytes: encodeUtf8(token) });
}

const scram = { name: "alice", mechanism: 2, iterations: 4096, salt: BYTES, saltedPassword: BYTES };
const credential = { name: "alice", mechanism: 2, iterations: 4096, salt: BYTES, storedKey: BYTES, serverKey: BYTES };
const record = { key: BYTES, value: BYTES, headers: [{ key: SECRET, value: BYTES }] };
const wrapped = { key: BYTES, value: BYTES };
const batch = encodeBatch({ records: [record, record] });
const inner = frame("AlterUserScramCredentials", "request", 0, { upsertions: [scram] }).bytes.slice(4);
const describedConfigs = (configs: StructValue[]): Doc =>
  frame("DescribeConfigs", "response", 4, { results: [{ resourceType: 4, resourceName: "1", configs }] });

/** Every kind of place that a secret can be in. */
const SECRETS: Readonly<Record<string, Doc>> = {
  "a PLAIN token": sasl(`\0alice\0${SECRET}`),
  "a SCRAM token": sasl(`c=biws,r=fyko,p=${SECRET}`),
  "an OAUTHBEARER token": sasl(`n,,\x01auth=Bearer ${SECRET}\x01\x01`),
  "a token of an unknown mechanism": sasl(SECRET),
  "a SASL token in a response": frame("SaslAuthenticate", "response", 2, { authBytes: BYTES }),
  "a SASL error message": frame("SaslAuthenticate", "response", 2, { errorCode: 58, errorMessage: SECRET }),
  "a SASL token without a frame": message("SaslAuthenticateRequest", 0, { authBytes: BYTES }, false),
  "the HMAC of a new delegation token": frame("CreateDelegationToken", "response", 3, { hmac: BYTES }),
  "the ID of a delegation token": frame("CreateDelegationToken", "response", 3, { tokenId: SECRET }),
  "the HMAC of a renewed delegation token": frame("RenewDelegationToken", "request", 2, { hmac: BYTES }),
  "the HMAC of an expired delegation token": frame("ExpireDelegationToken", "request", 2, { hmac: BYTES }),
  "the HMAC of a listed delegation token": frame("DescribeDelegationToken", "response", 3, {
    tokens: [{ hmac: BYTES }],
  }),
  "a SCRAM credential": frame("AlterUserScramCredentials", "request", 0, { upsertions: [scram] }),
  "a configuration of type PASSWORD": config("ssl.keystore.password"),
  "a configuration of a listener": config("listener.name.internal.sasl.jaas.config"),
  "a passphrase": config("sasl.oauthbearer.assertion.private.key.passphrase"),
  "an API key of a plugin": config("my.authorizer.apikey"),
  "a login of a plugin": config("basic.auth.user.info"),
  "a password under an unusual name": config("ldap.bind.pwd"),
  "an access key": config("aws.access.key.id"),
  "a text where a number is expected": config("my.login.timeout.ms"),
  "a configuration in AlterConfigs": frame("AlterConfigs", "request", 2, {
    resources: [{ resourceType: 4, resourceName: "1", configs: [{ name: "ldap.bind.pwd", value: SECRET }] }],
  }),
  "a configuration in DescribeConfigs": describedConfigs([{ name: "ldap.bind.pwd", value: SECRET }]),
  "a synonym in DescribeConfigs": describedConfigs([
    { name: "retention.ms", value: "1", synonyms: [{ name: "ldap.bind.pwd", value: SECRET }] },
  ]),
  "a configuration of a new topic": frame("CreateTopics", "request", 7, {
    topics: [{ name: "orders", configs: [{ name: "my.interceptor.key", value: SECRET }] }],
  }),
  "a configuration of a created topic": frame("CreateTopics", "response", 7, {
    topics: [{ name: "orders", configs: [{ name: "my.interceptor.key", value: SECRET }] }],
  }),
  "an error message that quotes a configuration": frame("IncrementalAlterConfigs", "response", 1, {
    responses: [{ errorCode: 40, errorMessage: `Invalid value ${SECRET}`, resourceName: "1" }],
  }),
  "a request in an envelope": frame("Envelope", "request", 0, { requestData: inner }),
  "a damaged request in an envelope": frame("Envelope", "request", 0, { requestData: inner.slice(0, -20) }),
  "a principal in an envelope": frame("Envelope", "request", 0, { requestPrincipal: BYTES }),
  "a response in an envelope": frame("Envelope", "response", 0, { responseData: BYTES }),
  "an unknown tagged field": frame("Metadata", "request", 12, { unknownTaggedFields: [{ tag: 99, data: BYTES }] }),
  "an unknown tagged field of the header": frame(
    "Metadata",
    "request",
    12,
    {},
    { unknownTaggedFields: [{ tag: 99, data: BYTES }] },
  ),
  "metrics of a client": frame("PushTelemetry", "request", 0, { metrics: BYTES }),
  "metadata of an unknown group protocol": frame("JoinGroup", "request", 9, {
    protocolType: "custom",
    protocols: [{ name: "x", metadata: BYTES }],
  }),
  "metadata of an offset": frame("OffsetCommit", "request", 8, {
    topics: [{ name: "orders", partitions: [{ partitionIndex: 0, committedOffset: 1n, committedMetadata: SECRET }] }],
  }),
  ...Object.fromEntries(
    COMPRESSION_TYPES.flatMap((compression) => [
      [`records of ${compression}`, produce(encodeBatch({ compression, records: [record, record] }))],
      [`a SCRAM credential in a log of ${compression}`, metadata("UserScramCredentialRecord", credential, compression)],
      [
        `a configuration in a log of ${compression}`,
        metadata(
          "ConfigRecord",
          { resourceType: 4, resourceName: "1", name: "ldap.bind.pwd", value: SECRET },
          compression,
        ),
      ],
    ]),
  ),
  ...Object.fromEntries(
    ([0, 1] as const).flatMap((magic) =>
      (["none", "gzip", "snappy", "lz4"] as const).map((compression) => [
        `messages of magic ${magic}, ${compression}`,
        produce(encodeMessageSet({ magic, compression, records: [wrapped, wrapped] })),
      ]),
    ),
  ),
  "record batches alone": { subject: { kind: "records" }, bytes: batch, locks: [] },
  "a SCRAM credential as a log has it": message("UserScramCredentialRecord", 0, credential),
  "a delegation token as a log has it": message("DelegationTokenRecord", 0, { owner: "User:alice", tokenId: SECRET }),
  "records that start in the middle of a batch": frame("FetchSnapshot", "response", 1, {
    topics: [{ name: "__cluster_metadata", partitions: [{ unalignedRecords: batch.slice(70) }] }],
  }),
  "an incomplete batch": produce(batch.slice(0, -10)),
  "a batch with a wrong CRC": produce(batch.map((byte, i) => (i === 17 ? byte ^ 1 : byte))),
  "a batch with too few records": produce(batch.map((byte, i) => (i === 60 ? 1 : byte))),
  "a batch with an unknown compression type": produce(batch.map((byte, i) => (i === 22 ? 7 : byte))),
  "bytes after the message": withBytes(frame("Metadata", "request", 12, {}), (bytes) =>
    Uint8Array.of(...bytes, ...BYTES),
  ),
  "a message that ends in a secret": withBytes(config("ldap.bind.pwd"), (bytes) => bytes.slice(0, -10)),
  "a message with a wrong count before a secret": withBytes(
    frame("AlterUserScramCredentials", "request", 0, {
      deletions: [{ name: "bob", mechanism: 1 }],
      upsertions: [scram],
    }),
    (bytes) => bytes.map((byte, i) => (i === 15 ? 3 : byte)),
  ),
  "numbers that are a text read wrongly": {
    ...message("SaslAuthenticateRequest", 0, { authBytes: encodeUtf8(SECRET.repeat(4)) }, false),
    subject: { kind: "message", name: "ApiVersionsResponse", version: 0, stored: false },
  },
};

/** The first piece of the secret that is still in a doc, or in what its bytes decompress to. */
function leakIn(doc: Doc): string | undefined {
  const contents = [...placesIn(rootOf(openDoc(catalog, doc)))].flatMap(({ node }) => node.notes?.inner?.bytes ?? []);
  const hex = [doc.bytes, ...contents].map(toHex).join(" ");
  const pieces = Array.from({ length: SECRET.length - PIECE + 1 }, (_, i) => SECRET.slice(i, i + PIECE));
  return pieces.find((piece) => hex.includes(toHex(encodeUtf8(piece))));
}

describe("a secret doesn't survive blanking", () => {
  test.each(Object.entries(SECRETS))("%s", (_, doc) => {
    const { doc: safe, blanked } = blankSecrets(catalog, openDoc(catalog, doc));
    expect(leakIn(doc)).toBeDefined();
    expect(leakIn(safe)).toBeUndefined();
    expect(safe.bytes.length).toBe(doc.bytes.length);
    expect(blanked.length).toBeGreaterThan(0);
  });

  test("nor if the message is cut or changed", { timeout: 60_000 }, () => {
    const random = randomOf(SEED);
    for (const [name, doc] of Object.entries(SECRETS))
      for (let n = 0; n < 60; n++) {
        const bytes = doc.bytes.slice(0, n % 3 === 0 ? Math.ceil(random() * doc.bytes.length) : undefined);
        if (n % 3 > 0) bytes[Math.floor(random() * bytes.length)] = random() * 256;
        const { doc: safe } = blankSecrets(catalog, openDoc(catalog, { ...doc, bytes }));
        expect(leakIn(safe), `${name}: ${toHex(bytes)} (seed ${SEED})`).toBeUndefined();
      }
  });
});

describe("the rest of a message stays as it is", () => {
  test("and is decoded as before", () => {
    for (const api of catalog.apis)
      for (const direction of ["request", "response"] as const) {
        const version = catalog.versions(api[direction].name).at(-1);
        if (version === undefined) continue;
        const subject: Subject = { kind: "frame", api: api.name, direction, version, sizePrefix: true };
        const view = openDoc(catalog, presetDoc(catalog, subject, "everything"));
        const after = openDoc(catalog, blankSecrets(catalog, view).doc);
        expect([after.error, after.findings], api.name).toEqual([undefined, []]);
        // A SASL token is blanked as a whole, so it has no parts afterwards.
        const outside = (own: View): string[] => rangesOf(own, "authBytes");
        expect(outside(after), api.name).toEqual(outside(view));
      }
  });

  test("also if it can't be decoded to its end", () => {
    const subject: Subject = { kind: "frame", api: "Metadata", direction: "response", version: 12, sizePrefix: true };
    const { bytes } = presetDoc(catalog, subject, "everything");
    for (let length = 5; length < bytes.length; length++) {
      const view = openDoc(catalog, { subject, bytes: bytes.slice(0, length), locks: [] });
      const after = openDoc(catalog, blankSecrets(catalog, view).doc);
      expect(after.error?.message).toBe(view.error!.message);
      expect(rangesOf(after)).toEqual(rangesOf(view));
    }
  });

  test.each([
    ["Metadata", "response", 12, []],
    ["FindCoordinator", "response", 4, []],
    ["ConsumerGroupHeartbeat", "request", 1, []],
    ["DescribeConfigs", "response", 4, []],
    ["JoinGroup", "request", 9, []],
    ["CreateAcls", "request", 3, ["creations[].principal"]],
    ["OffsetCommit", "request", 10, ["topics[].partitions[].committedMetadata"]],
    [
      "Produce",
      "request",
      13,
      ["key", "value", "headers[].key", "headers[].value"].map(
        (key) => `topicData[].partitionData[].records[].records[].${key}`,
      ),
    ],
  ] as const)("%s %s: all but %j", (api, direction, version, paths) => {
    const subject: Subject = { kind: "frame", api, direction, version, sizePrefix: true };
    const { blanked } = blankSecrets(catalog, openDoc(catalog, presetDoc(catalog, subject, "everything")));
    expect(blanked.map(({ path }) => path)).toEqual(paths);
  });

  test.each([
    ["retention.ms", "604800000", true],
    ["cleanup.policy", "compact,delete", true],
    ["log.message.timestamp.type", "CreateTime", true],
    ["unclean.leader.election.enable", "false", true],
    ["ssl.key.password", "123456", false],
    ["token.pin", "123456", false],
    ["my.plugin.timeout.ms", "12 34", false],
  ])("the configuration %s=%s: %s", (name, value, stays) => {
    expect(blankSecrets(catalog, openDoc(catalog, config(name, value))).blanked).toEqual(
      stays ? [] : [{ path: "resources[].configs[].value", byteCount: value.length }],
    );
  });

  function rangesOf(view: View, closed = "none"): string[] {
    return [...placesIn(rootOf(view))]
      .filter(({ parent }) => !parent || idOf(parent) !== closed)
      .map(({ node }) => `${kindOf(node)} ${node.start} ${node.end}`);
  }
});
