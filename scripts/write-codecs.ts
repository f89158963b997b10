// Writes a module with the codecs of each message to `.cache/codecs/`. The package has them compiled in `dist/codecs/`, so that a
// bundle has only those that it uses.
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { defaultCatalog } from "../src/core/catalog/index.ts";
import { chooseMessages, generateTs } from "../src/generate/index.ts";

const TARGET = new URL("../.cache/codecs/", import.meta.url);
const compilerOptions = {
  strict: true,
  module: "nodenext",
  target: "es2023",
  types: [],
  skipLibCheck: true,
  declaration: true,
  rootDir: ".",
  outDir: "../../dist/codecs",
};

rmSync(TARGET, { recursive: true, force: true });
mkdirSync(TARGET, { recursive: true });
writeFileSync(new URL("tsconfig.json", TARGET), JSON.stringify({ compilerOptions, include: ["*.ts"] }));
const catalog = defaultCatalog();
// An index would load all of them.
for (const { path, text } of generateTs(catalog, { messages: chooseMessages(catalog, [], "all") }))
  if (path !== "index.ts") writeFileSync(new URL(path, TARGET), text);
