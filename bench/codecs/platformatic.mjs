// The codec adapter for @platformatic/kafka, which only decodes responses. bench/codecs.ts installs and runs it.
import { createInterface } from "node:readline";
import * as library from "@platformatic/kafka";

const CODECS = Object.values(library).filter((exported) => exported?.parseResponse);

function decode({ type, apiKey, version, hex }) {
  const codec = type === "response" && CODECS.find(({ api }) => api.key === apiKey && api.version === version);
  if (!codec) return { absent: true };
  try {
    return { value: codec.parseResponse(1, apiKey, version, library.Reader.from(Buffer.from(hex, "hex"))) };
  } catch (error) {
    // The library throws for each error code, and the error has the decoded response.
    return error.response ? { value: error.response } : { error: error.message };
  }
}

function convertForJson(_key, value) {
  if (value instanceof Map) return [...value];
  return typeof value === "bigint" ? String(value) : value;
}

for await (const line of createInterface(process.stdin)) {
  const vector = JSON.parse(line);
  console.log(JSON.stringify({ id: vector.id, ...decode(vector) }, convertForJson));
}
