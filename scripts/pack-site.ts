// Packs `site/dist/` into the archive that `kwire serve` reads.
import { readFileSync, writeFileSync } from "node:fs";
import { packSite } from "../src/cli/server/site-archive.ts";
import { ROOT, SITE_ARCHIVE } from "./lib/repository.mjs";
import { sitePaths } from "./lib/site-paths.ts";

const site = `${ROOT}site/dist`;
writeFileSync(SITE_ARCHIVE, packSite(new Map(sitePaths(site).map((path) => [path, readFileSync(site + path)]))));
