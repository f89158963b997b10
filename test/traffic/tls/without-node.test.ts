import { readFileSync } from "node:fs";
import { Readable } from "node:stream";
import { afterAll, beforeAll, expect, test } from "vitest";
import { readCapture } from "../../../src/traffic/analysis/index.ts";
import { CASES, path } from "./cases.ts";

const { getBuiltinModule } = process;
beforeAll(() => void Object.assign(process, { getBuiltinModule: undefined }));
afterAll(() => void Object.assign(process, { getBuiltinModule }));

test.each(CASES)("$file has $requests requests with the ciphers for browsers", async ({ file, keylog, requests }) => {
  const capture = readCapture(readFileSync(path(file)), { keylog: keylog ? readFileSync(path(keylog)) : undefined });
  expect(await Readable.from(capture).toArray()).toHaveLength(requests);
  expect(capture.notRead.filter(({ isFault }) => isFault)).toEqual([]);
});

test("they notice a wrong key", async () => {
  const keylog = readFileSync(path("tls12-chacha20.keylog"), "utf8").replace(/ \w{96}/g, ` ${"ab".repeat(48)}`);
  const capture = readCapture(readFileSync(path("tls12-chacha20.pcap.gz")), { keylog });
  expect(await Readable.from(capture).toArray()).toEqual([]);
  expect(capture.notRead[0]!.details[0]).toContain("the key is wrong");
});
