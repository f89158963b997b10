// `node bench/names.ts`: decoders reuse the strings of recent names. This shows what you lose if names never repeat.
import { randomUUID } from "node:crypto";
import { requests } from "../src/core/messages/index.ts";
import { joinBytes } from "../src/core/wire/index.ts";
import { sideBySide } from "./side-by-side.ts";

const MESSAGES = 20_000;
const { encode, decodeAt } = requests.Heartbeat(4);

function heartbeats(memberCount: number): Uint8Array {
  const members = Array.from({ length: memberCount }, () => {
    const id = randomUUID();
    return encode({ groupId: `group-${id.slice(0, 8)}`, memberId: `consumer-billing-1-${id}` });
  });
  return joinBytes(Array.from({ length: MESSAGES }, (_, i) => members[i % memberCount]!));
}

const candidates = [1, 100, MESSAGES].map((count) => {
  const bytes = heartbeats(count);
  const run = (): void => {
    for (let at = 0; at < bytes.length; ) at = decodeAt(bytes, at, bytes.length).end;
  };
  return { name: `different members: ${count}`, run };
});
sideBySide("Heartbeat v4 requests", heartbeats(1).length, candidates);
