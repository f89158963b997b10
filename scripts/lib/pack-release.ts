import { cpSync, globSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseAddresses } from "../../src/core/text/index.ts";
import { makeLinksAbsolute } from "./packed-documents.ts";
import { toPublishedReadme } from "./release-documents.ts";
import { run } from "./run.ts";

const DEVELOPMENT_KEYS = ["workspaces", "scripts", "allowScripts", "devDependencies", "overrides"];

/** Packs a built checkout into a folder, and returns the tarball's path. It edits a copy, never the checkout. */
export async function packRelease(checkout: string, destination: string): Promise<string> {
  const read = (file: string): string => readFileSync(join(checkout, file), "utf8");
  const manifest = JSON.parse(read("package.json"));
  const addresses = parseAddresses(manifest);
  using folder = mkdtempDisposableSync(join(tmpdir(), "kwire-pack-"));
  const copy = folder.path;
  for (const path of globSync(manifest.files, { cwd: checkout }))
    cpSync(join(checkout, path), join(copy, path), { recursive: true });
  for (const key of DEVELOPMENT_KEYS) delete manifest[key];
  if (addresses.repository) {
    manifest.repository = { type: "git", url: addresses.gitSource };
    manifest.bugs ??= { url: `${addresses.repository}/issues` };
    const documents = {
      "README.md": toPublishedReadme(read("README.md"), addresses),
      "CHANGELOG.md": read("CHANGELOG.md"),
    };
    for (const [file, markdown] of Object.entries(documents))
      writeFileSync(join(copy, file), makeLinksAbsolute(markdown, addresses, `v${manifest.version}`));
  }
  writeFileSync(join(copy, "package.json"), `${JSON.stringify(manifest, null, 2)}\n`);
  const { code, output } = await run("npm", ["pack"], { cwd: copy, capture: true });
  if (code !== 0) throw new Error(`npm pack failed with exit code ${code}:\n${output}`);
  const tarball = `${manifest.name}-${manifest.version}.tgz`;
  cpSync(join(copy, tarball), join(destination, tarball));
  return join(destination, tarball);
}
