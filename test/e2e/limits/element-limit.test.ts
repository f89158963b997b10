import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { sample } from "../../long.ts";
import { FULL_MESSAGES } from "./full-messages.ts";

const PROGRAM = `${import.meta.dirname}/full-messages.ts`;

test.each(sample(Object.keys(FULL_MESSAGES), 4))(
  "a heap of 512 MB is enough for a message with %s: at the limit, truncated, and above the limit",
  { timeout: 300_000 },
  async (name) => {
    const { stdout } = await promisify(execFile)(process.execPath, ["--max-old-space-size=512", PROGRAM, name]);
    expect(stdout).toBe("decoded truncated limit\n");
  },
);
