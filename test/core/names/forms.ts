// The names of APIs and errors as people copy them, for the tests of the site and of the command.
import { readFileSync } from "node:fs";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";

const catalog = defaultCatalog();

/** What each library's code has before a name, by library and kind. */
const QUALIFIERS: Record<string, (name: string) => string[]> = {
  "java api": (name) =>
    /[a-z]/.test(name) ? ["org.apache.kafka.common.requests."] : ["ApiKeys.", "apiKey=", "ApiMessageType."],
  "java error": (name) => [/[a-z]/.test(name) ? "org.apache.kafka.common.errors." : "Errors."],
  "librdkafka error": () => ["RD_KAFKA_RESP_", "RdKafka::"],
  "librdkafka local": () => ["RD_KAFKA_RESP_"],
  "sarama api": () => ["sarama.", "*sarama."],
  "sarama error": () => ["sarama."],
  "franz-go api": () => ["kmsg.", "kmsg.NewPtr"],
  "franz-go error": () => ["kerr."],
  "kafka-go api": (name) => [/[A-Z]/.test(name) ? "protocol." : "github.com/segmentio/kafka-go/protocol/"],
  "kafka-go error": () => ["kafka."],
  "kafka-python-2.0 api": () => ["kafka.protocol.admin."],
  "kafka-python-2.0 error": () => ["kafka.errors.", "Errors."],
  "kafka-python-3.0 error": () => ["kafka.errors."],
  "kafkajs api": () => ["apiKeys."],
  "kafka-protocol-rs api": () => ["ApiKey::", "RequestKind::", "kafka_protocol::messages::ApiKey::"],
  "kafka-protocol-rs error": () => ["ResponseError::", "kafka_protocol::error::ResponseError::"],
  "wireshark api": () => ["API Key: "],
};

/** A library's real name. Its `number` is NaN for a local error. */
export interface LibraryName {
  library: string;
  kind: string;
  number: number;
  text: string;
}

/** Each real name, alone and with what its library puts before it. */
export const LIBRARY_NAMES: readonly LibraryName[] = readFileSync(new URL("library-names.txt", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => /^\w/.test(line))
  .flatMap((line) => {
    const [library, kind, ...words] = line.split(" ") as [string, string, ...string[]];
    return words.flatMap((word) => {
      const [name, number] = word.split("=").reverse() as [string, string?];
      const qualifiers = ["", ...(QUALIFIERS[`${library} ${kind}`]?.(name) ?? [])];
      return qualifiers.map((qualifier) => ({ library, kind, number: Number(number), text: qualifier + name }));
    });
  });

/** `Name`, `NAME` and `name` stand for an API's spellings, `K` for its key, and `N` for a version. */
export const API_FORMS: readonly string[] = [
  "NameRequest",
  "NameResponse",
  "namerequest",
  "NAME",
  "NAME_RESPONSE",
  "Name-request",
  "NameRequest vN",
  "NameResponse N",
  "NameResponseVN",
  "NameRequest_vN",
  "NameRequest[N]",
  "Name vN response",
  "Name_vN_request",
  "NameVNResponse",
  "Name response vN",
  "Name request version N",
  "vN Name",
  "vN NameResponse",
  "NameRequestData",
  "NameRequest.json",
  "NameRequest.Builder",
  "NameRequest$Builder",
  "NameResponseDataJsonConverter",
  "org.apache.kafka.common.message.NameResponseData",
  "clients/src/main/resources/common/message/NameRequest.json",
  "kafka_protocol::messages::name::NameRequest",
  "kmsg.NewNameRequest()",
  "rd_kafka_NameRequest",
  "name.Response",
  "NAME(K)",
  "Name API (Key: K)",
  "Name Request (Version: N)",
  "Kafka Name vN Request",
  "Kafka (Name vN Response)",
  "API Key: Name (K)",
  "Sent NameRequest (vN, 99 bytes @ 0, CorrId 5)",
  "Received NameResponse (vN, 57 bytes, CorrId 5, rtt 0.31ms)",
  "wrote Name vN",
  "Response Name(key: K, version: N)",
  "NameRequest(version=N, topics=[])",
  "RequestHeader(apiKey=NAME, apiVersion=N, clientId=consumer-1, correlationId=7, headerVersion=2)",
  "{api_key=K,api_version=N,correlation_id=7,client_id=a}",
];

const PLACEHOLDERS = /Name|NAME|name|\bK\b|N(?!ew|SE)/g;

/** Writes a form for each current API, at its oldest version. */
export function fillForm(form: string) {
  return catalog.liveApis.map(({ name, apiKey, request }) => {
    const version = form.match(PLACEHOLDERS)!.includes("N") ? catalog.versions(request.name)[0]! : undefined;
    const constant = name.replace(/(?<=[a-z])(?=[A-Z])/g, "_").toUpperCase();
    const parts = { Name: name, NAME: constant, name: name.toLowerCase(), K: apiKey, N: version };
    const text = form.replace(PLACEHOLDERS, (part) => String(parts[part as keyof typeof parts]));
    return { text, name, version, isResponse: /response/i.test(form) };
  });
}
