// `npm test [-- PATH]`: installs what is missing, then runs check.ts. Runs with nothing installed.
import { ensureInstalled } from "./lib/install.ts";
import { run } from "./lib/run.ts";

await ensureInstalled();
const { code } = await run(process.execPath, ["scripts/check.ts", ...process.argv.slice(2)]);
process.exit(code);
