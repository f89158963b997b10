// `npm start [-- --port N] [--no-open] [--schemas PATH | --add-schemas PATH]`: installs what is missing, builds, and serves the site.
// Runs with nothing installed.
import { parseArgs } from "node:util";
import { ensureInstalled } from "./lib/install.mjs";
import { run } from "./lib/run.mjs";

checkArguments();
await ensureInstalled("essentials");
const { code } = await run(process.execPath, ["scripts/build-and-serve.ts", ...process.argv.slice(2)]);
process.exit(code);

/** Reports a wrong flag before the installation starts. */
function checkArguments() {
  try {
    const { values } = parseArgs({
      options: {
        port: { type: "string" },
        schemas: { type: "string" },
        "add-schemas": { type: "string" },
        "no-open": { type: "boolean" },
      },
    });
    if (values.port !== undefined && !(/^\d{1,5}$/.test(values.port) && Number(values.port) <= 65535))
      throw new Error(`--port ${values.port}: a port is a number from 0 to 65535`);
  } catch (error) {
    console.error(
      `npm start: ${/** @type {Error} */ (error).message}\nUsage: npm start -- [--port N] [--no-open] [--schemas PATH | --add-schemas PATH]`,
    );
    process.exit(2);
  }
}
