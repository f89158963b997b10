// Writes the addresses of package.json into README.md and docs/install.md, because GitHub shows these files as they are.
import { readFileSync, writeFileSync } from "node:fs";
import { fillAddresses } from "../site/src/manual/fill-addresses.ts";
import { parseAddresses } from "../src/core/text/index.ts";
import { readManifest } from "../src/live/package/index.ts";
import { ROOT } from "./lib/repository.mjs";

const addresses = parseAddresses(readManifest());
if (!addresses.repository) {
  console.error('package.json: expected the key "repository". See "Publish for the first time" in CONTRIBUTING.md.');
  process.exit(1);
}
for (const path of [`${ROOT}README.md`, `${ROOT}docs/install.md`])
  writeFileSync(path, fillAddresses(readFileSync(path, "utf8"), addresses));
