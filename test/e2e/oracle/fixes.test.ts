import { afterAll, expect, test } from "vitest";
import { defaultCatalog, headerVersionOf } from "../../../src/core/catalog/index.ts";
import { explainAndFix, hintOf, readWrongFrames } from "../../inspect/recognize/wrong-frames.ts";
import { SUBSCRIPTION, WRONG_MEMBERS, writeJoin, writeSync } from "../../inspect/recognize/wrong-members.ts";
import { longTest } from "../../long.ts";
import { FIRST_BUILDS_MS, startDecoder } from "./client.ts";

const catalog = defaultCatalog();
const [newOracle, oldOracle] = [startDecoder(), startDecoder("3.9.2")];
afterAll(() => Promise.all([newOracle.close(), oldOracle.close()]));

/** Lets Java read a frame without its size. */
async function readFrame(message: string, version: number, hex: string) {
  const oracle = catalog.releasesOf(message, version)?.removedIn ? oldOracle : newOracle;
  const isRequest = message.endsWith("Request");
  const headerVersion = headerVersionOf(
    catalog,
    catalog.apiOf(catalog.message(message))!,
    isRequest ? "request" : "response",
    version,
  );
  const header = await oracle.ask({
    schema: isRequest ? "RequestHeader" : "ResponseHeader",
    version: headerVersion,
    hex,
  });
  return oracle.ask({ schema: message, version, hex: hex.slice(hex.length - 2 * header.remaining!) });
}

function readMember(role: string, hex: string) {
  return newOracle.ask({
    schema: `ConsumerProtocol${role}`,
    version: Number.parseInt(hex.slice(0, 4), 16),
    hex: hex.slice(4),
  });
}

longTest(
  "Java reads each corrected frame that had no size",
  async () => {
    let fixedCount = 0;
    for (const frame of ["wrong-encoders.jsonl", "unseen-encoders.jsonl"].flatMap(readWrongFrames)) {
      const { fixed } = explainAndFix(frame.hex.slice(8), { ...hintOf(frame), framing: "no-size-prefix" });
      if (!fixed) continue;
      fixedCount++;
      expect(await readFrame(frame.message, frame.version, fixed), frame.id).toMatchObject({ remaining: 0 });
    }
    expect(fixedCount).toBeGreaterThan(70);
  },
  FIRST_BUILDS_MS,
);

test.each(WRONG_MEMBERS)("Java only reads this %s after its fix: %s", async (role, _words, wrong, right) => {
  const [message, write] = role === "Assignment" ? ["SyncGroupRequest", writeSync] : ["JoinGroupRequest", writeJoin];
  const fixed = explainAndFix(write(wrong)).fixed!;
  expect(await readFrame(message, 0, write(wrong).slice(8))).toMatchObject({ remaining: 0 });
  expect((await readMember(role, wrong)).error).toBeDefined();
  expect(await readFrame(message, 0, fixed.slice(8))).toMatchObject({ remaining: 0 });
  expect(await readMember(role, fixed.slice(-right.length))).toMatchObject({ remaining: 0 });
});

test("Java reads a subscription with extra bytes", async () => {
  expect(await readMember("Subscription", `${SUBSCRIPTION}0102`)).toMatchObject({ remaining: 2 });
});
