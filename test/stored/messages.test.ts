import { expect, test } from "vitest";
import { kwire } from "../cli/run.ts";
import { readStored } from "./stored-files.ts";

/** A file of `decode --json`, with the arguments of `encode` and the bytes that it came from. */
interface StoredMessage {
  file: string;
  encode: string;
  hex: string;
}

const MESSAGES: StoredMessage[] = ["995ee40", "e8d0598"].flatMap((commit) => {
  const index: StoredMessage[] = JSON.parse(readStored(`messages/${commit}/index.json`));
  return index.map((message) => ({ ...message, file: `${commit}/${message.file}` }));
});

test.each(MESSAGES)("$file gives the bytes that it came from", async ({ file, encode, hex }) => {
  const run = await kwire(["encode", ...encode.split(" ")], readStored(`messages/${file}`));
  expect(run).toMatchObject({ code: 0, stdout: `${hex}\n` });
});

test.each(MESSAGES.filter(({ file }) => file.startsWith("e8d0598")))("$file names its message", async (message) => {
  const run = await kwire(["encode"], readStored(`messages/${message.file}`));
  expect(run).toMatchObject({ code: 0, stdout: `${message.hex}\n` });
});
