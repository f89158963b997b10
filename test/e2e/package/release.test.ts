// `npm run release` in a small repository. Its build and tests are stand-ins, which other tests cover.
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { beforeEach, expect, test, vi } from "vitest";
import { formatOwnerSteps } from "../../../scripts/lib/owner-steps.ts";
import { planRelease } from "../../../scripts/lib/plan-release.ts";
import { prepareRelease } from "../../../scripts/lib/prepare-release.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import { ROOT } from "./packed.ts";

const { folder } = temporaryFiles();
const readReal = (file: string) => readFileSync(join(ROOT, file), "utf8");
const SCRIPTS = {
  package: "echo $npm_package_version | tee built.tgz > kafka-wire-$npm_package_version.tgz",
  test: "grep -q good code",
};
const FILES = {
  "package.json": JSON.stringify({ name: "kafka-wire", version: "1.0.0", scripts: SCRIPTS }),
  "package-lock.json": '{"lockfileVersion": 3, "packages": {"": {}}}',
  "README.md": readReal("README.md"),
  "docs/install.md": "npm install git+URL\n",
  "CHANGELOG.md": "## Unreleased\n\nThe next release is 1.0.0.\n\n- New.\n\n## 0.10.0 - 2027-01-02\n",
  ".gitignore": "*.tgz\n",
  code: "good",
};

beforeEach(() => {
  const progress = vi.spyOn(console, "error").mockImplementation(() => {});
  return () => progress.mockRestore();
});

function createCheckout(files: Record<string, string> = {}) {
  const cwd = mkdtempSync(`${folder}/`);
  const git = (line: string) => execFileSync("git", line.split(" "), { cwd, encoding: "utf8" }).trim();
  const read = (file: string) => readFileSync(join(cwd, file), "utf8");
  const write = (file: string, text: string) => {
    mkdirSync(dirname(join(cwd, file)), { recursive: true });
    writeFileSync(join(cwd, file), text);
  };
  const commit = (changed: Record<string, string>) => {
    for (const [file, text] of Object.entries(changed)) write(file, text);
    git(`add ${Object.keys(changed).join(" ")}`);
    git("commit -qm change");
  };
  const release = async (version: string, address?: string) => {
    const plan = planRelease(cwd, version, address);
    await prepareRelease(plan, "2027-02-03");
    return formatOwnerSteps(plan);
  };
  git("init -qb main");
  for (const setting of ["user.name test", "user.email test@localhost", "commit.gpgsign false", "tag.gpgsign false"])
    git(`config ${setting}`);
  commit({ ...FILES, ...files });
  return { cwd, git, read, write, commit, release };
}

test("a launch ends with a tagged commit, and a second release only needs its version", async () => {
  const { cwd, git, read, commit, release } = createCheckout();
  git("tag v0.10.0");
  const steps = await release("1.0.0", "Jo/Kwire");
  expect([git("status --short"), git("describe"), read("built.tgz")]).toEqual(["", "v1.0.0", "1.0.0\n"]);
  expect(JSON.parse(read("package.json")).repository).toBe("https://github.com/Jo/Kwire");
  expect(read("README.md")).toContain("[Open the site](https://jo.github.io/Kwire/)");
  expect(read("docs/install.md")).toBe("npm install git+https://github.com/Jo/Kwire.git\n");
  expect(read("CHANGELOG.md")).toMatch(/^## 1\.0\.0 - 2027-02-03\n\n- New\./);
  const commands = steps.replaceAll("Jo/Kwire", "OWNER/NAME").match(/(?<=^ {5})(?:npm|git) .*/gm)!;
  expect(commands.slice(1, 5)).toEqual([
    "npm publish ./kafka-wire-1.0.0.tgz",
    "npm view kafka-wire version",
    "git remote add origin https://github.com/OWNER/NAME.git",
    "git push --atomic origin main v1.0.0",
  ]);
  expect(commands.filter((command) => !readReal("PUBLISHING.md").includes(command))).toEqual([]);

  const head = git("rev-parse HEAD");
  expect([await release("1.0.0"), git("rev-parse HEAD")]).toEqual([steps, head]);
  expect(() => planRelease(cwd, "1.0.0", "jo/other")).toThrow(
    "expected https://github.com/Jo/Kwire, as in package.json",
  );
  expect(() => planRelease(cwd, "1.0.1", undefined)).toThrow('expected the section "Unreleased"');

  commit({ "CHANGELOG.md": `## Unreleased\n\n- Fixed.\n\n${read("CHANGELOG.md")}` });
  expect(() => planRelease(cwd, "1.0.0", undefined)).toThrow("CHANGELOG.md already has 1.0.0");
  git("remote add origin /elsewhere");
  const laterSteps = await release("1.0.1");
  expect(laterSteps).toMatch(
    /trusted publisher.*git push --atomic https:\/\/github\.com\/Jo\/Kwire\.git main v1\.0\.1/s,
  );
  expect(laterSteps).not.toContain("npm publish");
  git("remote set-url origin git@github.com:Jo/Kwire.git");
  expect(formatOwnerSteps(planRelease(cwd, "1.0.1", undefined))).toContain("release.\n     git push --atomic origin ");
  expect([git("describe"), read("built.tgz")]).toEqual(["v1.0.1", "1.0.1\n"]);
});

test("after failed tests, a second run releases the fixed code", async () => {
  const { cwd, git, read, commit, release } = createCheckout({ code: "bad" });
  await expect(release("1.1.0", "jo/kwire")).rejects.toThrow(/^npm test failed.* stash/);
  expect([git("status --short"), git("tag")]).toEqual(["", ""]);
  expect([read("built.tgz"), existsSync(join(cwd, "kafka-wire-1.1.0.tgz"))]).toEqual(["1.1.0\n", false]);
  expect(git("stash show --name-only")).toContain("CHANGELOG.md");
  commit({ code: "good" });
  await release("1.0.0", "jo/kwire");
  expect([git("describe"), git("show v1.0.0:code")]).toEqual(["v1.0.0", "good"]);
});

test("a release isn't prepared again without its tag, and a revert undoes it", async () => {
  const { cwd, git, read, release } = createCheckout();
  await release("1.0.0", "jo/typo");
  git("tag -d v1.0.0");
  expect(() => planRelease(cwd, "1.0.0", undefined)).toThrow(/already has 1\.0\.0.*git fetch --tags/s);
  git("tag v1.0.0");
  expect(() => planRelease(cwd, "1.0.0", "jo/kwire")).toThrow("git revert v1.0.0 && git tag -d v1.0.0");
  git("revert --no-edit v1.0.0");
  git("tag -d v1.0.0");
  await release("1.0.0", "git@github.com:Jo/jo.github.io.git");
  expect(read("README.md")).toContain("[Open the site](https://jo.github.io/)");
  expect(read("README.md") + read("docs/install.md")).not.toContain("typo");
});

test("a site on your own domain keeps its address", () => {
  const manifest = { version: "1.0.0", homepage: "https://example.org" };
  const { cwd } = createCheckout({ "package.json": JSON.stringify(manifest) });
  expect(planRelease(cwd, "1.0.0", "jo/kwire").homepage).toBe("https://example.org/");
});

type Checkout = ReturnType<typeof createCheckout>;
const REFUSALS: [string, string, string | undefined, ((checkout: Checkout) => unknown)?][] = [
  ['expected a version such as 1.0.0, got "v1.0.0"', "v1.0.0", "jo/kwire"],
  ["expected version 1.0.0 or higher", "0.10.0", "jo/kwire"],
  ["expected OWNER/NAME on GitHub after the version, got nothing", "1.0.0", undefined],
  ["got https://example.com/jo/kwire", "1.0.0", "https://example.com/jo/kwire"],
  ["expected the git branch main, got work", "1.0.0", "jo/kwire", ({ git }) => git("switch -qc work")],
  ["git can't commit", "1.0.0", "jo/kwire", ({ git }) => git("config user.name ;")],
  ["Commit or stash these:\n M README.md", "1.0.0", "jo/kwire", ({ write }) => write("README.md", "mine")],
  ["Commit or stash these:\n?? notes", "1.0.0", "jo/kwire", ({ write }) => write("notes", "mine")],
  ["the tag v1.0.0 exists, but not its release", "1.0.0", "jo/kwire", ({ git }) => git("tag v1.0.0")],
];

test.each(REFUSALS)("a release changes nothing, and says %j", async (problem, version, address, change) => {
  const checkout = createCheckout();
  change?.(checkout);
  const status = checkout.git("status --short");
  await expect(checkout.release(version, address)).rejects.toThrow(problem);
  expect([checkout.git("status --short"), existsSync(join(checkout.cwd, "built.tgz"))]).toEqual([status, false]);
});
