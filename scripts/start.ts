// `npm start [-- --port N] [--no-open] [--schemas PATH | --add-schemas PATH]`: installs what is missing, builds, and serves the site.
// Runs with nothing installed.
import { parseArgs } from "node:util";
import type { ServeOptions } from "./lib/build-and-serve.ts";
import { ensureInstalled } from "./lib/install.ts";
import { SCHEMA_OPTIONS, toSchemaVariables } from "./lib/schema-options.ts";

// A wrong flag is reported before the installation starts.
const options = parseOptions();
await ensureInstalled("essentials");
const { buildAndServe } = await import("./lib/build-and-serve.ts");
await buildAndServe(options);

function parseOptions(): ServeOptions {
  try {
    const { values } = parseArgs({
      options: { port: { type: "string" }, "no-open": { type: "boolean" }, ...SCHEMA_OPTIONS },
    });
    if (values.port !== undefined && !(/^\d{1,5}$/.test(values.port) && Number(values.port) <= 65535))
      throw new Error(`--port ${values.port}: a port is a number from 0 to 65535`);
    return { port: values.port, opensBrowser: !values["no-open"], schemas: toSchemaVariables(values) };
  } catch (error) {
    console.error(
      `npm start: ${(error as Error).message}\nUsage: npm start -- [--port N] [--no-open] [--schemas PATH | --add-schemas PATH]`,
    );
    process.exit(2);
  }
}
