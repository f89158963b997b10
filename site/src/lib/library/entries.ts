import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type Declaration, describe } from "./declaration.ts";
import { exportedNames, findExport, type Origin, ROOT, readModule } from "./module.ts";

/** One of the modules that the package exports. */
export interface Entry {
  /** What it is imported by: `kafka-wire/messages`. */
  name: string;
  /** Its page is at `library/SLUG/`. */
  slug: string;
  about: string;
  exports: readonly Exported[];
  /** Types that its signatures name, and that no entry point exports. */
  inner: readonly Exported[];
}

/** An export of an entry point. */
export interface Exported {
  name: string;
  declaration: Declaration;
  /** Where it is documented: in the narrowest entry point that has it. */
  home: Home;
}

/** A place in the pages of the library. */
export interface Home {
  slug: string;
  name: string;
}

const manifest = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8")) as {
  exports: Record<string, string | object>;
};

const sources = Object.entries(manifest.exports)
  .filter((entry): entry is [string, string] => typeof entry[1] === "string" && entry[1].startsWith("./dist/public/"))
  .map(([path, file]) => ({
    slug: path === "." ? "kafka-wire" : path.slice(2),
    name: path.replace(/^\./, "kafka-wire"),
    source: file.replace("./dist/", "src/").replace(/\.js$/, ".ts"),
  }));

const keyOf = ({ path, name }: Origin): string => `${path}#${name}`;

/** Where each declaration is documented. */
const homes = new Map<string, Home>();
for (const { slug, source } of sources.toSorted((a, b) => rank(a.slug) - rank(b.slug))) {
  for (const name of exportedNames(source)) {
    const origin = findExport(source, name)!;
    const isOwn = origin.path.startsWith(`src/core/${slug}/`);
    if (isOwn || !homes.has(keyOf(origin))) homes.set(keyOf(origin), { slug, name });
  }
}

function rank(slug: string): number {
  return slug === "kafka-wire" ? 1 : 0;
}

/** Returns the address of a type's documentation; undefined if the type isn't exported. */
export function homeOf(origin: Origin): Home | undefined {
  return homes.get(keyOf(origin));
}

/** The entry points in the order of package.json, the root first. */
export const entries: readonly Entry[] = sources.map(({ slug, name, source }) => {
  const exported = exportedNames(source).map((exportedName): Exported => {
    const origin = findExport(source, exportedName)!;
    return { name: exportedName, declaration: describe(origin, exportedName), home: homeOf(origin)! };
  });
  return {
    slug,
    name,
    about: readModule(source).about ?? "",
    exports: exported.sort(byName),
    inner: innerTypes(
      slug,
      exported.filter(({ home }) => home.slug === slug),
    ).sort(byName),
  };
});

function byName(a: Exported, b: Exported): number {
  return a.name.toLowerCase() < b.name.toLowerCase() ? -1 : 1;
}

/** The types that are named by what is given and have no page, and those that these name. */
function innerTypes(slug: string, from: readonly Exported[]): Exported[] {
  const found: Exported[] = [];
  for (const { declaration } of from) {
    const { signatures, members } = declaration;
    for (const { type } of [...signatures, ...members.map(({ signature }) => signature)].flat()) {
      if (!type || homeOf(type) || isGenerated(type.path)) continue;
      const home = { slug, name: type.name };
      homes.set(keyOf(type), home);
      found.push({ name: type.name, declaration: describe(type, type.name), home });
    }
  }
  return found.length === 0 ? found : [...found, ...innerTypes(slug, found)];
}

function isGenerated(path: string): boolean {
  return readModule(path).text.startsWith("// @generated");
}
