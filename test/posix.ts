import { test } from "vitest";

/** A test of something that Windows doesn't have: a POSIX shell, named pipes in folders, or `/dev`. */
export const posixTest = test.skipIf(process.platform === "win32");
