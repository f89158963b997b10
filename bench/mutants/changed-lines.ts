import { execFileSync, spawnSync } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

/** The numbers of the new or changed lines of each file. Paths start at the repository's root, and lines count from 1. */
export type ChangedLines = Map<string, Set<number>>;

/** Whether a name means a commit of a repository. */
export function isCommit(root: string, name: string): boolean {
  const args = ["rev-parse", "--verify", "--quiet", "--end-of-options", `${name}^{commit}`];
  return spawnSync("git", args, { cwd: root }).status === 0;
}

/** Finds the lines of `src/` that changed since a commit, also if git doesn't track them yet. Moving a file changes none. */
export function findChangedLines(root: string, commit: string): ChangedLines {
  const git = (args: string[], env = process.env): string =>
    execFileSync("git", args, { cwd: root, env, encoding: "utf8", maxBuffer: 2 ** 30, stdio: "pipe" });
  // Git only compares files that are in its index. So untracked files go into a copy of it.
  const folder = mkdtempSync(join(tmpdir(), "kwire-mutants-"));
  const env = { ...process.env, GIT_INDEX_FILE: join(folder, "index") };
  try {
    copyFileSync(resolve(root, git(["rev-parse", "--git-path", "index"]).trim()), env.GIT_INDEX_FILE);
    git(["add", "--intent-to-add", "src"], env);
    const format = ["--unified=0", "--inter-hunk-context=0", "--no-prefix", "--no-color", "--no-ext-diff"];
    const renames = ["--find-renames", "-l0"];
    return parseDiff(git(["-c", "core.quotePath=false", "diff", ...format, ...renames, commit, "--", "src"], env));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Reads the output of `git diff --unified=0 --no-prefix`. A file without added lines is left out. */
export function parseDiff(diff: string): ChangedLines {
  const changed: ChangedLines = new Map();
  for (const section of diff.split(/^diff --git /m)) {
    const lines = new Set<number>();
    for (const [, first, count = "1"] of section.matchAll(/^@@ -\S+ \+(\d+)(?:,(\d+))? @@/gm))
      for (let index = 0; index < Number(count); index++) lines.add(Number(first) + index);
    if (lines.size > 0) changed.set(/^\+\+\+ ([^\t\n]+)/m.exec(section)![1]!, lines);
  }
  return changed;
}
