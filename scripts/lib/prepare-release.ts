import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fillAddresses } from "../../site/src/manual/fill-addresses.ts";
import { parseAddresses } from "../../src/core/text/index.ts";
import { askGit } from "./git.ts";
import { ReleaseError, type ReleasePlan } from "./plan-release.ts";
import { dateChangelog, toPublishedReadme } from "./release-documents.ts";
import { run } from "./run.ts";

/**
 * Edits, builds, tests, commits and tags a release. For one that has its tag, it only builds the tarball.
 * @throws ReleaseError if a command fails. The release's changes are then in git's stash, so that it can start again
 */
export async function prepareRelease(plan: ReleasePlan, date: string): Promise<void> {
  const { checkout, version, tag, repository, homepage } = plan;
  const runStep = async (command: string, ...args: string[]): Promise<void> => {
    const line = [command, ...args].join(" ");
    console.error(`\n$ ${line}`);
    const { code } = await run(command, args, { cwd: checkout });
    if (code === 0) return;
    // git ignores the tarball, and the owner's next step would publish it.
    rmSync(join(checkout, `kafka-wire-${version}.tgz`), { force: true });
    const hasChanges = askGit(checkout, "status", "--short") !== "";
    const isStashed = hasChanges && askGit(checkout, "stash", "push", "--include-untracked", "--message", tag);
    const advice = isStashed ? " Its changes are in git's stash. Commit a fix without them, and run it again." : "";
    throw new ReleaseError(`${line} failed, so ${version} isn't ready.${advice}`);
  };
  if (plan.isTagged) return runStep("npm", "run", "package");

  const addresses = parseAddresses({ repository, homepage });
  editFile(checkout, "README.md", (readme) => toPublishedReadme(readme, addresses));
  editFile(checkout, "docs/install.md", (page) => fillAddresses(page, addresses));
  editFile(checkout, "CHANGELOG.md", (changelog) => dateChangelog(changelog, version, date));
  await runStep("npm", "pkg", "set", `repository=${repository}`, `homepage=${homepage}`);
  await runStep("npm", "version", "--no-git-tag-version", "--allow-same-version", version);
  await runStep("npm", "run", "package");
  await runStep("npm", "test");
  await runStep("git", "add", "--all");
  await runStep("git", "commit", "--quiet", "--message", `Release ${version}`);
  await runStep("git", "tag", "--annotate", "--message", `kwire ${version}`, tag);
}

function editFile(checkout: string, file: string, edit: (text: string) => string): void {
  const path = join(checkout, file);
  writeFileSync(path, edit(readFileSync(path, "utf8")));
}
