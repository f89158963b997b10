// Finishes the site once all its files are there. The service worker comes last, so a folder that has it is complete.
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { guideList } from "../src/lib/guides.ts";
import { listFolderEntries } from "../src/lib/list-folder.ts";
import { makeAssetLinksRelative } from "./relative-links.ts";

const DIST = new URL("../dist/", import.meta.url);

makeAssetLinksRelative(DIST);
writeFileSync(new URL("sw.js", DIST), serviceWorker());

/**
 * Returns the service worker with its cache's name, the site's files and folders, and the files to store first. The name
 * changes with the scripts and styles.
 */
function serviceWorker(): string {
  const assets = listBuiltNames("_/");
  const version = createHash("sha256").update(assets.join()).digest("hex").slice(0, 12);
  const guideFiles = [
    "",
    ...listBuiltNames("guides/").filter((name) => name.endsWith(".pcap")),
    ...guideList.map(({ slug }) => `${slug}/`),
  ].map((name) => `guides/${name}`);
  const pages = [
    "./",
    "offline/",
    "workbench/",
    "troubleshoot/",
    "errors/",
    "reference/",
    "compat.json",
    "search.json",
    "search-names.json",
    "theme.js",
    "icon.svg",
    "rebalances.pcap.gz",
    ...guideFiles,
  ];
  const files = [...pages, ...assets.map((name) => `_/${name}`)];
  const source = readFileSync(new URL("../src/service-worker.js", import.meta.url), "utf8");
  return source
    .replace("VERSION", version)
    .replace("NAMES", listBuiltNames("./").join(" "))
    .replace("FIRST_FILES", files.join(" "));
}

function listBuiltNames(folder: string): string[] {
  const entries = listFolderEntries(new URL(folder, DIST));
  return entries.map(({ name }) => name).sort();
}
