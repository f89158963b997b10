import { startLocalServer } from "../../src/cli/server/local-server.ts";
import { openBrowser } from "../../src/cli/server/packaged-site.ts";
import { DEFAULT_PORT } from "../../src/cli/server/parse-port.ts";
import { readSiteFolder } from "../../src/cli/server/site-folder.ts";
import { buildCommand, buildSite, bundleCatalog } from "./build-steps.ts";
import { GrowingSite } from "./growing-site.ts";
import { ROOT } from "./repository.mjs";

/** The flags of `npm start`. */
export interface ServeOptions {
  port: string | undefined;
  opensBrowser: boolean;
  /** The variable that names a fork's schemas. */
  schemas: Record<string, string>;
}

/** Builds the site, and serves it from the first page that can be rendered. */
export async function buildAndServe({ port, opensBrowser, schemas }: ServeOptions): Promise<void> {
  const site = new GrowingSite();
  // Each running step passes the signal on first.
  for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => setImmediate(stop, site));

  const address = { port: Number(port ?? DEFAULT_PORT), nextFree: port === undefined };
  const server = await startLocalServer(site.listener, address).catch((error: Error) => {
    console.error(`npm start: ${error.message}`);
    process.exit(1);
  });
  void site.started.then(() => {
    console.log(server.url);
    console.error("Open this link in your browser. Press Ctrl-C to stop.");
    if (opensBrowser && process.stdout.isTTY) void openBrowser(server);
  });

  if (!(await bundleCatalog())) process.exit(1);
  const astroSucceeded = Promise.withResolvers<boolean>();
  // The first page needs neither the command nor the files next to the pages, so those wait for it.
  const commandSucceeded = Promise.race([site.started.then(() => true), astroSucceeded.promise]).then(
    (isWorking) => isWorking && buildCommand(),
  );
  const isBuilt = await buildSite(schemas, commandSucceeded, (astro) =>
    site.connect(astro.on("close", (code) => astroSucceeded.resolve(code === 0))),
  );
  if (!isBuilt) process.exit(1);
  site.complete(readSiteFolder(`${ROOT}site/dist`));
  console.error(`All pages are built, and served at ${server.url}`);
}

/** Ctrl-C is how this is meant to end, unless the build is still running. */
function stop(site: GrowingSite): never {
  if (site.isComplete) process.exit(0);
  console.error(
    "Stopped before the site was complete. `./kwire serve` needs a complete site, so run `npm start` again.",
  );
  process.exit(130);
}
