// Installs what is missing, and builds everything that the tarball has. Runs with nothing installed.
import { ensureInstalled } from "./lib/install.ts";
import { run } from "./lib/run.ts";

await ensureInstalled();
const { code } = await run(process.execPath, ["scripts/build.ts"], {
  // `kwire serve` has the site at its root, with kwire's own schemas.
  env: { KWIRE_URL: undefined, KWIRE_SCHEMAS: undefined, KWIRE_ADD_SCHEMAS: undefined },
  // Standard output is for the tarball's name.
  capture: true,
  onOutput: (text) => process.stderr.write(text),
});
process.exitCode = code;
