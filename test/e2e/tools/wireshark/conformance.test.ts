import { expect, test } from "vitest";
import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import type { JsonObject } from "../../../../src/core/codec/index.ts";
import { catalogOf, readVectors, type Vector } from "../../../core/vectors/vectors.ts";
import { compareBody } from "./compare-body.ts";
import { type Sent, writePcap } from "./pcap.ts";
import { type Item, readPdml } from "./pdml.ts";
import { runTshark, TSHARKS } from "./tshark.ts";

test.for(TSHARKS)("every field of every message that Kafka's code wrote is shown, by the %s tshark", async (tshark) => {
  // The plugin has the newest names of messages and fields.
  const isCurrent = (vector: Vector): boolean =>
    defaultCatalog().messages.has(vector.schema) && catalogOf(vector) === defaultCatalog();
  const vectors = [...readVectors()].filter((vector) => vector.frame !== undefined && isCurrent(vector));
  const requests = new Map(vectors.map((vector) => [`${vector.type} ${vector.apiKey} ${vector.version}`, vector]));
  const sent = vectors.flatMap((vector, stream): Sent[] => {
    const frame = Buffer.from(vector.frame!, "hex");
    if (vector.type === "request") return [{ stream, isFromClient: true, bytes: frame }];
    const request = Buffer.from(requests.get(`request ${vector.apiKey} ${vector.version}`)!.frame!, "hex");
    frame.copy(request, 8, 4, 8);
    return [
      { stream, isFromClient: true, bytes: request },
      { stream, isFromClient: false, bytes: frame },
    ];
  });
  const packets = readPdml(await runTshark(tshark, writePcap(sent), ["-T", "pdml"]));
  expect(packets).toHaveLength(sent.length);
  const last = new Map(sent.map(({ stream }, packet) => [stream, packets[packet]!]));
  const problems = vectors.flatMap((vector, stream) => {
    const messages = last.get(stream)!;
    if (messages.length !== 1) return [`${vector.id}: ${messages.length} messages`];
    return differences(vector, messages[0]!).map((text) => `${vector.id}: ${text}`);
  });
  expect(problems.slice(0, 20)).toEqual([]);
});

function differences(vector: Vector, message: Item): string[] {
  const { json, records = [] } = vector;
  const unknownTags = [...(vector.headerUnknownTags ?? []), ...(vector.unknownTags ?? [])].map(({ hex }) => hex);
  const found = compareBody(json as JsonObject, message);
  if (found.unknownTags.sort().join() !== unknownTags.sort().join())
    found.problems.push(`unknown tagged fields: ${found.unknownTags.join()}`);
  if (found.records.join() !== records.map(({ hex }) => hex).join()) found.problems.push(`records: ${found.records}`);
  return found.problems;
}
