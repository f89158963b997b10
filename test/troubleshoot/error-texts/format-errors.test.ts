// Errors about compression and SASL messages. test/e2e/kafka explains whole entries from a real broker's log.
import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { kwire } from "../../cli/run.ts";

const APPEND =
  "ERROR [ReplicaManager broker=1] Error processing append operation on partition x-0 (kafka.server.ReplicaManager)";
const KAFKA = "org.apache.kafka.common.KafkaException";
const STREAM = `${APPEND}\n${KAFKA}: Failed to decompress record stream`;
const SASL = "org.apache.kafka.common.errors.SaslAuthenticationException";
const NOT_GZIP = "java.util.zip.ZipException: Not in GZIP format";

function answerTo(text: string): string | undefined {
  const { situation } = explain(defaultCatalog(), text).verdicts[0]!;
  return situation?.id;
}

test.each([
  ["lz4-frame-missing", "lz4", `${APPEND}\n${KAFKA}: java.io.IOException: Stream unsupported (invalid magic bytes)`],
  [
    "lz4-linked-blocks",
    "lz4",
    `${APPEND}\n${KAFKA}: java.lang.RuntimeException: Dependent block stream is unsupported`,
  ],
  ["gzip-header-missing", "gzip", `${KAFKA}: ${NOT_GZIP}`],
  ["snappy-invalid", "snappy", `${KAFKA}: java.io.IOException: FAILED_TO_UNCOMPRESS(5)`],
  ["zstd-dictionary", "zstd", `${STREAM}\nCaused by: com.github.luben.zstd.ZstdIOException: Dictionary mismatch`],
  ["decompression-failed", "formats", STREAM],
  ["plain-malformed", "plain", `${SASL}: Invalid SASL/PLAIN response: expected 3 tokens, got 2`],
  [
    "plain-part-empty",
    "plain",
    "SASL authentication error: Authentication failed: password not specified (after 3ms in state AUTH_REQ)",
  ],
  [
    "auth-failed",
    "scram",
    `${SASL}: Authentication failed during authentication due to invalid credentials with SASL mechanism SCRAM-SHA-256`,
  ],
])("%s points to `kwire show %s`", async (id, page, text) => {
  expect(answerTo(text)).toBe(id);
  expect((await kwire(["explain", text])).stdout.replace(/\s+/g, " ")).toContain(`kwire show ${page}`);
});

test.each([
  [undefined, NOT_GZIP],
  [undefined, "java.io.IOException: FAILED_TO_UNCOMPRESS(5)"],
  [
    "deserializer-failed",
    `org.apache.kafka.common.errors.RecordDeserializationException: Error deserializing VALUE for partition x-0 at offset 1\nCaused by: ${NOT_GZIP}`,
  ],
  ["codec-missing", `${APPEND}\n${KAFKA}: org.xerial.snappy.SnappyError: [FAILED_TO_LOAD_NATIVE_LIBRARY] null`],
  ["out-of-memory", `${STREAM}\nCaused by: java.lang.OutOfMemoryError: Java heap space`],
])("a look-alike is %s, and no fault of a batch (%#)", (id, text) => {
  expect(answerTo(text)).toBe(id);
});

const LOGIN = "INFO [SocketServer listenerType=BROKER, nodeId=1] Failed authentication with /127.0.0.1 (channelId=x)";

test.each([
  ["decompression-failed", STREAM],
  ["gzip-header-missing", `${KAFKA}: ${NOT_GZIP}`],
  ["plain-malformed", `${LOGIN} (Invalid SASL/PLAIN response: expected 3 tokens, got 2)`],
  ["token-rejected", `${LOGIN} ({"status":"invalid_token"})`],
])("the situation %s has its own ID (%#)", (id, text) => {
  expect(answerTo(text)).toBe(id);
});

test("explain reads standard input for a dash", async () => {
  expect((await kwire(["explain", "--brief", "-"], STREAM)).stdout).toContain("couldn't decompress a batch");
});

test("a second ApiVersions request comes from a SASL listener", async () => {
  const text =
    "java.lang.IllegalStateException: Unexpected ApiVersions request received during SASL authentication state HANDSHAKE_REQUEST";
  const { situation } = explain(defaultCatalog(), text).verdicts[0]!;
  expect(situation).toMatchObject({ id: "api-versions-repeated" });
  const { stdout } = await kwire(["explain", text]);
  expect(stdout).toContain("Send ApiVersions once");
  expect(stdout).not.toMatch(/PLAINTEXT|remove/);
  expect(answerTo("Unexpected handshake request with client mechanism PLAIN, enabled mechanisms are []")).toBe(
    "login-unexpected",
  );
});
