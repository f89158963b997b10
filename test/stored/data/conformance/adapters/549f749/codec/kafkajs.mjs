// kwire's codec adapter for kafkajs, which can't decode requests or encode responses. Save it as adapter.mjs, then:
//
//   npm install kafkajs@2.2.4
//   kwire conformance --codec -- node adapter.mjs
import { createRequire } from "node:module";
import { createInterface } from "node:readline";

const require = createRequire(import.meta.url);
const Decoder = require("kafkajs/src/protocol/decoder");
const Encoder = require("kafkajs/src/protocol/encoder");
const decodeRecords = require("kafkajs/src/protocol/requests/fetch/v4/decodeMessages");
const quoteBigInt = (_key, value) => (typeof value === "bigint" ? String(value) : value);

async function decode({ schema, type, version, prefix, hex }) {
  const bytes = Buffer.from(hex, "hex");
  if (type === "records") return { value: await decodeRecords(new Decoder(new Encoder().writeBytes(bytes).buffer)) };
  if (type !== "response") return { absent: true };
  const folder = schema[0].toLowerCase() + schema.slice(1, -"Response".length);
  const exported = require(`kafkajs/src/protocol/requests/${folder}/v${version}/response`);
  const codec = typeof exported === "function" ? exported({ topics: [] }) : exported;
  // kafkajs reads the header's tags with the body, so skip only the size and the correlation ID.
  return { value: await codec.decode(Buffer.from(prefix + hex, "hex").subarray(8)) };
}

for await (const line of createInterface(process.stdin)) {
  const vector = JSON.parse(line);
  const reply = await decode(vector).catch(({ code, name, message }) =>
    code === "MODULE_NOT_FOUND" || name === "KafkaJSNotImplemented" ? { absent: true } : { error: message },
  );
  console.log(JSON.stringify({ id: vector.id, ...reply }, quoteBigInt));
}
