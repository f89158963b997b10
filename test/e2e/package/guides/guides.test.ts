import { rmSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { copyInstalledProject } from "../installed-project.ts";
import { GuideReader } from "./follow-guide.ts";
import { FOLLOWED_GUIDES } from "./followed-guides.ts";

test.skipIf(process.platform === "win32").each(FOLLOWED_GUIDES)(
  "%s works as written, in an empty project",
  async (page) => {
    const folder = copyInstalledProject();
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    const reader = await GuideReader.create(folder);
    expect(await reader.follow(page)).toBeGreaterThan(2);
  },
  600_000,
);
