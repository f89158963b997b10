import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import manifest from "../../../package.json" with { type: "json" };
import { packRelease } from "../../../scripts/lib/pack-release.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import { commitAll, outputOf, ROOT } from "./packed.ts";

const { folder } = temporaryFiles();
const ADDRESSES = { repository: "https://example.com/jo/kwire", homepage: "https://example.org/kwire/" };

/** Makes a checkout with the real documents, but no build. */
function createCheckout(addresses: Partial<typeof ADDRESSES>): string {
  const checkout = mkdtempSync(`${folder}/`);
  for (const path of ["README.md", "CHANGELOG.md", "scripts/check-packing.ts", "scripts/require-node.cjs"])
    cpSync(join(ROOT, path), join(checkout, path));
  const { repository, homepage } = addresses;
  writeFileSync(join(checkout, "package.json"), JSON.stringify({ ...manifest, repository, homepage }));
  return checkout;
}

const pack = (checkout: string) => packRelease(checkout, mkdtempSync(`${folder}/`));
const readPacked = (tarball: string, file: string) =>
  outputOf("tar", ["-xzOf", tarball, `package/${file}`], { cwd: folder });

test("packing fills in the addresses, gives the same bytes each time, and leaves the checkout unchanged", async () => {
  const cwd = createCheckout(ADDRESSES);
  await commitAll(cwd);
  const tarball = await pack(cwd);
  expect(readFileSync(await pack(cwd)).equals(readFileSync(tarball))).toBe(true);
  expect(await outputOf("git", ["status", "--short"], { cwd })).toBe("");
  expect(await readPacked(tarball, "README.md")).toContain("npm install -g kafka-wire");
  for (const file of ["README.md", "CHANGELOG.md"]) expect(await readPacked(tarball, file)).not.toContain("](docs/");
  const packed = JSON.parse(await readPacked(tarball, "package.json"));
  expect(packed.repository.url).toBe("git+https://example.com/jo/kwire.git");
  expect(packed.bugs.url).toBe("https://example.com/jo/kwire/issues");
  expect(packed).not.toHaveProperty("scripts");
});

test("without addresses, the README is packed as it is", async () => {
  expect(await readPacked(await pack(createCheckout({})), "README.md")).toBe(
    readFileSync(join(ROOT, "README.md"), "utf8"),
  );
});

test("with addresses, npm pack names the command that packs a release", async () => {
  await expect(outputOf("npm", ["pack"], { cwd: createCheckout(ADDRESSES) })).rejects.toThrow("  npm run package\n");
});

test("a checkout can't be published directly", () => {
  const options = { cwd: createCheckout({}), env: { npm_command: "publish" }, encoding: "utf8" } as const;
  expect(spawnSync(process.execPath, ["scripts/check-packing.ts"], options)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining(`npm publish ./kafka-wire-${manifest.version}.tgz`),
  });
});

test("the workflow publishes the tarball of npm run package, and edits nothing", () => {
  const workflow = readFileSync(join(ROOT, ".github/workflows/release.yml"), "utf8");
  expect(workflow).toMatch(/run: npm run package\n.*npm publish "\.\/kafka-wire-\$version\.tgz"/s);
  expect(workflow).not.toMatch(/npm pkg|sed -i/);
});
