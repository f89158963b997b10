import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { type Entry, locatePassage } from "../../../site/src/search/entry.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { formatJson } from "../../../src/core/codec/index.ts";
import { presentFields, type StructLayout, structOf } from "../../../src/core/layout/index.ts";
import { frameSpecimen, messageSpecimen, type Specimen } from "../../../src/core/protocol/index.ts";
import { readShare } from "../../../src/inspect/edit/index.ts";
import { renderTree } from "../../../src/inspect/render/index.ts";
import { kwire } from "../../cli/run.ts";
import { leavesOf } from "../../trace.ts";

const DIST = fileURLToPath(new URL("../../../site/dist/", import.meta.url));
const files = readdirSync(DIST, { recursive: true, encoding: "utf8" });
const pages = files.filter((file) => file.endsWith(".html"));
const catalog = defaultCatalog();

/** Every page's folder, with the messages on it. */
const messages: readonly { folder: string; specimens: () => [id: string, specimen: Specimen][] }[] = [
  ...catalog.messages.values(),
].flatMap((schema) => {
  const api = catalog.apiOf(schema);
  if (schema.type === "response") return [];
  return [...schema.validVersions].map((version) => ({
    folder: `${api?.name ?? schema.name}/v${version}`,
    specimens: (): [string, Specimen][] =>
      api
        ? (["request", "response"] as const).map((direction) => [
            direction,
            frameSpecimen(catalog, api, direction, version),
          ])
        : [["message", messageSpecimen(catalog, schema.name, version)]],
  }));
});

const read = (file: string): string => readFileSync(join(DIST, file), "utf8");
const gzipped = (file: string): number => gzipSync(readFileSync(join(DIST, file)), { level: 9 }).length;

const idsByFile = new Map<string, Set<string>>();

function readIds(file: string): Set<string> {
  if (!idsByFile.has(file))
    idsByFile.set(file, new Set([...readFileSync(file, "utf8").matchAll(/\bid="([^"]*)"/g)].map(([, id]) => id!)));
  return idsByFile.get(file)!;
}

/** Whether the site has the file and the anchor of an address from its root. */
function hasTarget(url: string): boolean {
  const [path = "", id] = url.split("#");
  const file = join(DIST, path.replace(/\/$/, "/index.html"));
  return existsSync(file) && (id === undefined || readIds(file).has(id));
}

test("there is a page for each version of each message", () => {
  expect(messages.length).toBe(309 + 137);
  expect(messages.map(({ folder }) => `${folder}/index.html`).filter((page) => !pages.includes(page))).toEqual([]);
});

test("every link has a target", () => {
  const broken: string[] = [];
  for (const page of pages) {
    for (const [, link, hash] of read(page).matchAll(/\b(?:href|src)="([^"#:?]*)(?:#([^"]*))?"/g)) {
      const target = link!.startsWith("/") ? join(DIST, link!) : resolve(DIST, dirname(page), link!);
      const file = link === "" ? join(DIST, page) : /(^|\/)(\.\.?)?$/.test(link!) ? join(target, "index.html") : target;
      // A message for the workbench is in the address itself.
      const guide = hash?.startsWith("guide=") && existsSync(join(DIST, `guides/${hash.slice(6)}.pcap`));
      const incident = hash?.startsWith("incident=") && existsSync(join(DIST, `troubleshoot/${hash.slice(9)}.pcap.gz`));
      const isThere =
        !hash || guide || incident || (hash.startsWith("m=") ? readShare(hash) !== undefined : readIds(file).has(hash));
      if (!existsSync(file) || !isThere) broken.push(`${page}: ${link}#${hash ?? ""}`);
    }
  }
  expect(broken).toEqual([]);
});

// Outside a dialog, that method does nothing. Any other would reload the page, or put the text into its address.
test("no form is sent if you submit it before the page's script has loaded", () => {
  const forms = pages.flatMap((page) => (read(page).match(/<form\b[^>]*>/g) ?? []).map((tag) => `${page}: ${tag}`));
  expect(forms.length).toBeGreaterThan(pages.length / 2);
  expect(forms.filter((form) => !/ method="dialog"| hidden\b/.test(form))).toEqual([]);
});

test("no page has an ID twice, even with the search open", () => {
  const listIds = (html: string): string[] => Array.from(html.matchAll(/<\w[^<>]*? id="([^"]*)"/g), ([, id]) => id!);
  const searchIds = listIds(readFileSync(join(DIST, "../src/scripts/search.ts"), "utf8"));
  expect(searchIds).toContain("query");
  const repeated = pages.flatMap((page) => {
    const seen = new Set(searchIds);
    return listIds(read(page)).flatMap((id) => (seen.size === seen.add(id).size ? `${page}#${id}` : []));
  });
  expect(repeated).toEqual([]);
});

test("every search result has its page and its anchor", () => {
  const entries = JSON.parse(read("search.json")) as Entry[];
  // The script of compat/ reads two releases from the address.
  const urls = entries.map(({ url, kind }) => (kind === "Releases" ? url.replace(/#.*/, "") : url));
  for (const entry of entries) for (const passage of entry.passages ?? []) urls.push(locatePassage(entry, passage));
  expect(urls).toContain("Vote/v2/#response.NodeEndpoints");
  expect(urls.filter((url) => !hasTarget(url))).toEqual([]);
});

test("every field of every version has a row in the smallest and the made-up sample", () => {
  const listPaths = (struct: StructLayout | undefined, parent: string): string[] =>
    (struct ? presentFields(struct) : []).flatMap(({ name, type }) => [
      `${parent}.${name}`,
      ...listPaths(structOf(type), `${parent}.${name}${type.kind === "array" ? "[0]" : ""}`),
    ]);
  const urls = messages.flatMap(({ folder, specimens }) =>
    specimens()
      .flatMap(([id, { layout }]) => listPaths(layout.struct, id))
      .flatMap((path) => [`${folder}/#${path}`, `${folder}-realistic/#${path}`]),
  );
  expect(urls).toContain("Fetch/v12/#response.Responses[0].Partitions[0].DivergingEpoch.EndOffset");
  expect(urls.filter((url) => !hasTarget(url))).toEqual([]);
});

test("only the 404 page has links that start at the server's root", () => {
  const texts = files.filter((file) => /\.(?:html|css|js)$/.test(file));
  expect(texts.filter((file) => /(?:href|src)="\/|["`(]\/_\//.test(read(file)))).toEqual(["404.html"]);
});

test("a page's first view is at most 44 KB gzipped for the median, 80 KB for the largest", () => {
  const styles = files.filter((file) => file.endsWith(".css")).reduce((sum, file) => sum + gzipped(file), 0);
  const sizes = pages.map((page) => gzipped(page) + styles).sort((a, b) => a - b);
  expect(sizes[Math.floor(sizes.length / 2)]).toBeLessThanOrEqual(44 * 1024);
  expect(sizes.at(-1)).toBeLessThanOrEqual(80 * 1024);
});

/** The scripts and styles that a page loads before anybody does anything, the ones that those import included. */
function loadedBy(page: string): string[] {
  const found = new Set<string>();
  const add = (file: string): void => {
    if (found.has(file)) return;
    found.add(file);
    if (!file.endsWith(".js")) return;
    for (const [, name] of read(file).matchAll(/(?:from|import)\s*"\.\/([^"]+\.js)"/g)) add(`_/${name}`);
  };
  for (const [, path] of read(page).matchAll(/(?:src|href)="[./]*(_\/[^"]+\.(?:js|css))"/g)) add(path!);
  return [...found];
}

test("a reference page loads at most 60 KB of scripts and styles, gzipped, before something is edited", () => {
  const files = loadedBy("Fetch/v18/index.html");
  expect(files.length).toBeGreaterThan(2);
  expect(files.reduce((sum, file) => sum + gzipped(file), 0)).toBeLessThanOrEqual(60 * 1024);
});

test("the workbench opens with the whole protocol in at most 157 KB gzipped; what recognizes bytes and inflates them follows", () => {
  const files = loadedBy("workbench/index.html");
  expect(files.some((file) => read(file).includes("FetchRequest"))).toBe(true);
  // The one for share links is loaded with the page, since a link is read before anything is shown.
  const libraries = files.filter((file) => read(file).includes("invalid block type"));
  expect(libraries.length).toBeLessThanOrEqual(1);
  expect(libraries.reduce((sum, file) => sum + gzipped(file), 0)).toBeLessThan(6 * 1024);
  const own = files.filter((file) => !libraries.includes(file));
  expect(own.reduce((sum, file) => sum + gzipped(file), gzipped("workbench/index.html"))).toBeLessThanOrEqual(
    157 * 1024,
  );
});

test("the .bin, .txt and .json files of a page have what the library writes", () => {
  for (const { folder, specimens } of messages) {
    for (const [id, { bytes, root, json }] of specimens()) {
      const base = join(DIST, folder, id);
      expect(new Uint8Array(readFileSync(`${base}.bin`)), base).toEqual(bytes);
      expect(readFileSync(`${base}.txt`, "utf8"), base).toBe(renderTree(root, { catalog, isSample: true }));
      expect(readFileSync(`${base}.json`, "utf8"), base).toBe(`${formatJson(json, 2)}\n`);
    }
  }
});

const ENTITIES: Record<string, string> = { "&amp;": "&", "&lt;": "<", "&gt;": ">", "&quot;": '"' };
const textOf = (html: string): string => html.replace(/<[^>]*>/g, "").replace(/&\w+;/g, (entity) => ENTITIES[entity]!);

describe("every page of a message", () => {
  const parts = messages.map(({ folder, specimens }) => {
    const html = read(`${folder}/index.html`);
    return specimens().map(([id, specimen]) => {
      const [, rest] = html.split(` data-m="${id}"`);
      const [layout, tree] = rest!.slice(0, rest!.search(/ data-m="|<section/)).split('class="outline"');
      return { where: `${folder} ${id}`, layout: layout!, tree: tree!, specimen };
    });
  });

  test("has its bytes, each in the field that it belongs to", () => {
    for (const { where, layout, specimen } of parts.flat()) {
      const fields = [
        ...layout.matchAll(/<span class="f [^"]*" data-a="(\d+)" data-e="(\d+)">((?:<b>|<\/b>|[0-9a-f ])+)/g),
      ];
      const shown = fields.flatMap(([, start, end, html]) =>
        html!
          .replace(/<\/?b>/g, "")
          .trim()
          .split(" ")
          .map((hex) => `${hex} ${start}-${end}`),
      );
      const wanted = leavesOf(specimen.root).flatMap(({ start, end }) =>
        Array.from(
          specimen.bytes.subarray(start, end),
          (byte) => `${byte.toString(16).padStart(2, "0")} ${start}-${end}`,
        ),
      );
      expect(shown, where).toEqual(wanted);
    }
  });

  test("has the lines of the terminal's tree", () => {
    for (const { where, tree, specimen } of parts.flat()) {
      const rows = [...tree.matchAll(/<div class="n[ "].*?<\/div>/gs)].map(([row]) =>
        textOf(row).replace(/\s+/g, " ").trim(),
      );
      // The page shows code in backticks as code.
      const text = renderTree(specimen.root, { catalog, isSample: true }).replaceAll("`", "");
      const wanted = text.trimEnd().split("\n");
      expect(rows, where).toEqual(wanted.map((line) => line.replace(/^(?:\| {3}| {4})*(?:\+-- )?/, "")));
    }
  });
});

test("llms.txt links to every API, and its links are there", () => {
  const links = [...read("llms.txt").matchAll(/\]\(([^)]+)\)/g)].map(([, link]) => link!);
  expect(links.length).toBeGreaterThanOrEqual(91);
  expect(links.filter((link) => !existsSync(join(DIST, link.replace(/#.*/, ""))))).toEqual([]);
});

test("llms.txt begins with the page on writing an implementation", () => {
  expect(/\]\(([^)]+)\)/.exec(read("llms.txt"))![1]).toBe("docs/write/index.md");
});

test("llms-full.txt is what the command prints, and each of its addresses is on the site", async () => {
  const text = read("llms-full.txt");
  expect(text === (await kwire(["catalog", "--text"])).stdout).toBe(true);
  const addresses = new Set(text.match(/^[^#\s]\S*/gm));
  expect(addresses.size).toBeGreaterThan(3000);
  expect([...addresses].filter((address) => !hasTarget(address))).toEqual([]);
});

test("every reference page has Markdown, and that of a message begins with its fields", () => {
  const others = /^(?:\w+\/diff|clients|docs|guides|library|offline|test|troubleshoot|wireshark|workbench)\/|^[^/]+$/;
  const isRedirect = (page: string): boolean => read(page).includes('http-equiv="refresh"');
  const reference = pages.filter((page) => !others.test(page) && !isRedirect(page));
  expect(reference.filter((page) => !files.includes(page.replace(/html$/, "md")))).toEqual([]);
  expect(read("Fetch/v12/index.md")).toMatch(/^# Fetch v12\n\n```text\nFetchRequest v12: /);
  expect(read("Fetch/index.md")).toMatch(/^# Fetch\n\n```text\nFetchRequest v0-18: /);
  expect(read("errors/index.md")).toContain("- `errors/#OFFSET_OUT_OF_RANGE` Error code 1");
  expect(read("headers/index.md")).toContain("ApiVersionsResponse v0-5: API key 18, flexible in v3-5, header v0.");
});

test("every guide and every page of the manual has Markdown that llms.txt lists, and whose links work", () => {
  const folders = pages.filter((page) => /^(?:guides|docs)\/[^/]+\/index/.test(page)).map(dirname);
  expect(folders).toEqual(expect.arrayContaining(["guides/transactions", "docs/install"]));
  for (const folder of folders) {
    expect(read("llms.txt")).toContain(`](${folder}/index.md)`);
    const markdown = read(`${folder}/index.md`);
    expect(markdown, folder).toMatch(/^# /);
    const links = markdown.replace(/```.*?```|`[^`]*`/gs, "").match(/(?<=\]\()[^):]+(?=\))/g) ?? [];
    const urls = links.map((link) => join(folder, link.replace(/#\w+=.*/, "")));
    expect(
      urls.filter((url) => !hasTarget(url)),
      folder,
    ).toEqual([]);
  }
});

test("Markdown has a guide's bytes, and the fields that a sample lacks", () => {
  expect(read("guides/first-conversation/index.md")).toMatch(/^- `00 12` \*\*API/m);
  expect(read("Vote/v2/index.md")).toMatch(/^- `NodeEndpoints` \(`\[\]NodeEndpoint, tag 0`\): \w.*\n {2}- .*NodeId/m);
});
