// Installs and generates what `./kwire` needs, if it's missing or out of date. Runs on Node 20 with nothing installed.
import { readdirSync, statSync, utimesSync } from "node:fs";
import { ensureInstalled } from "./lib/install.mjs";
import { NODE, ROOT } from "./lib/repository.mjs";
import { run } from "./lib/run.mjs";

const GENERATOR = "scripts/bundle-catalog.ts";
const FOLDERS = ["catalog", "scripts/catalog", "src/core/library-outcomes", "src/generate/wireshark/lua"];
/** The generator writes this file last. */
const GENERATED = "src/inspect/recognize/pattern-data.ts";

const modifiedMs = (/** @type {string} */ path) => statSync(ROOT + path, { throwIfNoEntry: false })?.mtimeMs ?? 0;

await ensureInstalled("essentials");
const files = FOLDERS.flatMap((folder) =>
  readdirSync(ROOT + folder, { recursive: true }).map((name) => `${folder}/${name}`),
);
const generatedMs = modifiedMs(GENERATED);
if ([GENERATOR, ...FOLDERS, ...files].some((path) => modifiedMs(path) > generatedMs)) {
  const { code, output } = await run(NODE, [GENERATOR], { capture: true });
  // The generator leaves a file alone if its text is the same.
  if (code === 0) utimesSync(ROOT + GENERATED, new Date(), new Date());
  else console.error(output);
  process.exitCode = code;
}
