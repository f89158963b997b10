// `npm run format [-- PATH...]`: corrects the style. As a script, it first gets the tools installed.
import { run } from "./lib/run.mjs";

process.exitCode = (await run("biome", ["check", "--write", ...process.argv.slice(2)])).code;
