// `npm test [-- PATH]`: installs what is missing, then runs check.ts. Runs on Node 20 with nothing installed.
import { ensureInstalled } from "./lib/install.mjs";
import { NODE } from "./lib/repository.mjs";
import { run } from "./lib/run.mjs";

await ensureInstalled();
const { code } = await run(NODE, ["scripts/check.ts", ...process.argv.slice(2)]);
process.exit(code);
