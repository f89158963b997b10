// `npm run format [-- PATH...]`: corrects the style. `script.ts` installs Biome first.
import { run } from "./lib/run.ts";

process.exitCode = (await run("biome", ["check", "--write", ...process.argv.slice(2)])).code;
