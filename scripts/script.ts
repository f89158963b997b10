// `npm run script -- NAME [ARGUMENTS]`: installs and generates what is missing, and runs `scripts/NAME.ts`.
import { readdirSync } from "node:fs";
import { ensureInstalled } from "./lib/install.ts";
import { ROOT } from "./lib/repository.mjs";
import { run } from "./lib/run.ts";

const [name = "", ...args] = process.argv.slice(2);
const names = ["", "record/"].flatMap((folder) =>
  readdirSync(`${ROOT}scripts/${folder}`).flatMap((file) =>
    /^[\w-]+\.ts$/.test(file) ? folder + file.slice(0, -3) : [],
  ),
);
if (!names.includes(name)) {
  console.error(`Usage: npm run script -- NAME [ARGUMENTS]\n\n  ${names.join("\n  ")}\n`);
  console.error("The top of scripts/NAME.ts says what it does.");
  process.exit(2);
}
await ensureInstalled();
await import("./refresh.ts");
const { code } = await run(process.execPath, [`scripts/${name}.ts`, ...args]);
process.exit(code);
