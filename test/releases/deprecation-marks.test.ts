import { posix } from "node:path";
import { describe, expect, test } from "vitest";
import { ENTRY_POINTS } from "../../scripts/lib/entry-points.ts";
import { exportedNames } from "../../site/src/lib/library/module.ts";
import { filesBelow, parseSource, readText } from "../source-file.ts";

/** The `@deprecated` text of each export; undefined if it has none. */
type Marks = Map<string, string | undefined>;

const marksByFile = new Map<string, Marks>();

/** Reads the marks that an editor shows. It ignores a tag above `export { … }`. */
function readMarks(file: string): Marks {
  if (marksByFile.has(file)) return marksByFile.get(file)!;
  const text = readText(file);
  const { program, comments } = parseSource(file, text);
  const markAt = (start: number): string | undefined => {
    const comment = comments.findLast(({ end }) => end <= start);
    if (!comment || text.slice(comment.end, start).trim() !== "") return undefined;
    return /@deprecated\b(.*)/s.exec(comment.value)?.[1]?.trim();
  };
  const starred: Marks = new Map();
  const own: Marks = new Map();
  for (const statement of program.body) {
    if (statement.type !== "ExportAllDeclaration" && statement.type !== "ExportNamedDeclaration") continue;
    const source = statement.source && posix.join(posix.dirname(file), statement.source.value);
    // Parsing all layers takes long. `test/e2e/package/entry-points.test.ts` also finds a mark on a declaration there.
    const isFollowed = source && (statement.type === "ExportAllDeclaration" || source.startsWith("src/public/"));
    if (statement.type === "ExportAllDeclaration") {
      if (statement.exported) own.set(nameOf(statement.exported), undefined);
      else for (const [name, mark] of readMarks(source!)) starred.set(name, mark);
    } else if (statement.declaration) {
      const { declaration, start } = statement;
      const name = nameOf((declaration.type === "VariableDeclaration" ? declaration.declarations[0]! : declaration).id);
      // A name is only struck through if all of its overloads are.
      const isImplementation = declaration.type === "FunctionDeclaration" && own.has(name);
      if (!isImplementation && (!own.has(name) || own.get(name) !== undefined)) own.set(name, markAt(start));
    } else {
      for (const { local, exported, start } of statement.specifiers)
        own.set(nameOf(exported), markAt(start) ?? (isFollowed ? readMarks(source).get(nameOf(local)) : undefined));
    }
  }
  marksByFile.set(file, new Map([...starred, ...own]));
  return marksByFile.get(file)!;
}

function nameOf(identifier: unknown): string {
  return (identifier as { name: string }).name;
}

const entryPoints = ENTRY_POINTS.filter(({ source }) => source.startsWith("public/"));

/** Returns the names that the library reference lists for an entry point. */
function listCurrent(specifier: string): string[] {
  const { source } = entryPoints.find((entryPoint) => entryPoint.specifier === specifier)!;
  return source.includes("deprecated") ? [] : exportedNames(`src/${source}.ts`);
}

test.each(entryPoints)("$specifier marks exactly the names that its reference lacks", ({ specifier, source }) => {
  const unmarked = [...readMarks(`src/${source}.ts`)].filter(([, mark]) => mark === undefined).map(([name]) => name);
  expect(unmarked.sort()).toEqual(listCurrent(specifier).sort());
});

describe("a deprecation mark", () => {
  test("has a text, which points to no file of the repository", () => {
    const lines = filesBelow("src", /\.ts$/).flatMap((file) => readText(file).match(/@deprecated\b.*/g) ?? []);
    expect(lines.filter((line) => !/^@deprecated [A-Z]/.test(line) || /docs\/|\.md\b/.test(line))).toEqual([]);
  });

  test("names only replacements that are current in their entry point", () => {
    for (const { source } of entryPoints)
      for (const [name, mark = ""] of readMarks(`src/${source}.ts`)) {
        const text = mark.replace("Import it from", `\`${name}\` of`);
        for (const [, names, specifier] of text.matchAll(/((?:`\w+`(?:, | or | and )?)+) of `(kafka-wire[^`]*)`/g))
          for (const replacement of names!.match(/\w+(?=`)/g)!)
            expect(listCurrent(specifier!), `${name}: ${mark}`).toContain(replacement);
      }
  });
});
