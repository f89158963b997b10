// `npm run format [-- PATH...]`: corrects the style. `script.mjs` installs Biome first.
import { run } from "./lib/run.mjs";

process.exitCode = (await run("biome", ["check", "--write", ...process.argv.slice(2)])).code;
