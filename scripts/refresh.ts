// Installs and generates what `./kwire` needs, if it's missing or out of date. Runs with nothing installed.
import { generateAndStamp, isCatalogCurrent } from "./lib/build-stamps.mjs";
import { ensureInstalled } from "./lib/install.ts";
import { run } from "./lib/run.ts";

await ensureInstalled("essentials");
if (!isCatalogCurrent()) {
  await generateAndStamp(async () => {
    const { code, output } = await run(process.execPath, ["scripts/bundle-catalog.ts"], { capture: true });
    if (code !== 0) console.error(output);
    process.exitCode = code;
    return code === 0;
  });
}
