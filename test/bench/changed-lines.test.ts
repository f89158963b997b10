import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { type ChangedLines, findChangedLines, isCommit, parseDiff } from "../../bench/mutants/changed-lines.ts";

const plain = (changed: ChangedLines) => Object.fromEntries([...changed].map(([file, lines]) => [file, [...lines]]));

test.each([
  { rule: "a hunk without a count has one line", hunks: "@@ -3 +4 @@ f(\n-a\n+b", lines: [4] },
  { rule: "the lines of all hunks count", hunks: "@@ -0,0 +1,2 @@\n+a\n+b\n@@ -7 +9 @@\n-c\n+d", lines: [1, 2, 9] },
  { rule: "removed lines don't count", hunks: "@@ -3,2 +2,0 @@\n-a\n-b", lines: undefined },
  { rule: "added text is no header", hunks: "@@ -0,0 +1,2 @@\n+++ src/b.ts\n+@@ -1 +7 @@", lines: [1, 2] },
])("in a diff, $rule", ({ hunks, lines }) => {
  const diff = `diff --git src/a.ts src/a.ts\nindex 1..2 100644\n--- src/a.ts\n+++ src/a.ts\n${hunks}\n`;
  expect(plain(parseDiff(diff))).toEqual({ "src/a.ts": lines });
});

test("untracked files are changes, moved lines aren't, and git's index stays as it is", () => {
  const root = mkdtempSync(join(tmpdir(), "kwire-changed-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const git = (...args: string[]) => execFileSync("git", args, { cwd: root, encoding: "utf8", stdio: "pipe" });
  const code = (name: string) => [1, 2, 3, 4, 5].map((line) => `export const ${name}${line} = ${line};\n`).join("");
  mkdirSync(join(root, "src"));
  for (const name of ["moved", "edited", "removed"]) writeFileSync(join(root, `src/${name}.ts`), code(name));
  git("init");
  git("add", ".");
  git("-c", "user.name=a", "-c", "user.email=a@example.com", "-c", "commit.gpgSign=false", "commit", "-m", "first");

  renameSync(join(root, "src/moved.ts"), join(root, "src/elsewhere.ts"));
  for (const name of ["edited", "removed"]) rmSync(join(root, `src/${name}.ts`));
  writeFileSync(join(root, "src/moved and edited.ts"), code("edited").replace("= 3", "= 0"));
  writeFileSync(join(root, "src/new.ts"), "f();\ng();\n");
  writeFileSync(join(root, "outside.ts"), "h();\n");

  expect(plain(findChangedLines(root, "HEAD"))).toEqual({ "src/moved and edited.ts": [3], "src/new.ts": [1, 2] });
  expect(git("ls-files")).toBe("src/edited.ts\nsrc/moved.ts\nsrc/removed.ts\n");
  expect([isCommit(root, "HEAD"), isCommit(root, "HEAD~1")]).toEqual([true, false]);
});
