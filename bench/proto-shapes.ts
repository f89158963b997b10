// Measures whether a .proto file of the largest size takes at most ten times as long as a tenth of it, whatever it holds.
// Usage: npm run build -- --package; node bench/proto-shapes.ts [PATTERN] [COMMAND.cjs]
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { MAX_SCHEMA_SIZE } from "../src/core/payload/limits.ts";

const [pattern = "", command = "dist/bin/kwire.cjs"] = process.argv.slice(2);
const RUNS = 3;
const MAX_SECONDS = 20;

/** A file is a head, a part as often as it fits, and a tail. */
type Shape = [head: string, part: string | ((i: number) => string), tail?: string];

const DEEP_PACKAGE = `package ${"a.".repeat(95)}a;`;
const SHAPES: Record<string, Shape> = {
  "unclosed string of escaped quotes": ['option a="', '\\"'],
  "unclosed string in single quotes": ["option a='", "\\'"],
  "unclosed comment": ["/*", "/* "],
  "many escapes": ['option a="', "\\x41\\101\\n", '"; message M {}'],
  "many strings in a row": ["import ", '"a" ', "; message M {}"],
  "one long name": ["message ", "a", " {}"],
  "one long name with dots": ["message M { ", "a.", "a a = 1; }"],
  "one long number": ["message M { bool a = ", "0", "1; }"],
  "one long import": ['import "', "a/", 'a.proto"; message M {}'],
  "many long names": ["", (i) => `message ${"a".repeat(990)}${i} {}`],
  "many names in a long package": [`package ${"a".repeat(990)};`, (i) => `message M${i}{}`],
  "maps with underscores": ["message M {", (i) => `map<bool,M> ${"_".repeat(900)}${i}=${i + 1};`, "}"],
  "deep messages": ["", "message M {"],
  "many messages of the greatest depth": ["", (i) => `message M${i}{${"message M{".repeat(99)}${"}".repeat(100)}`],
  "deep groups": ["message M {", "optional group G = 1 {"],
  "deep option": ["option a = ", "{a:"],
  "deep brackets": ["message M { bool a = 1 ", "["],
  "many fields": ["message M {", (i) => `bool f${i}=${i + 1};`, "}"],
  "many maps": ["message M {", (i) => `map<bool,M> f${i}=${i + 1};`, "}"],
  "many oneofs": ["message M {", (i) => `oneof o${i}{bool f${i}=${i + 1};}`, "}"],
  "many enum values": ["message M { E e = 1; } enum E {", (i) => `V${i}=${i};`, "}"],
  "a chain of messages": ["", (i) => `message M${i}{M${i + 1} m=1;}`],
  "unknown types in a deep package": [`${DEEP_PACKAGE} message M {`, (i) => `X f${i}=${i + 1};`, "}"],
  "near misses in a deep package": [`${DEEP_PACKAGE} message M {`, (i) => `${"a.".repeat(40)}X f${i}=${i + 1};`, "}"],
  "many extensions": ["message X {}", (i) => `extend X{bool f${i}=${i + 1};} message M${i}{}`],
  "extensions in a long package": [
    `package ${"a".repeat(900)}; message X {} extend X {`,
    (i) => `X f${i}=${i + 1};`,
    "}",
  ],
  "many options": ["message M {", (i) => `option (o${i}).a = 1;`, "}"],
  "many options of a field": ["message M { bool a = 1 [", "(o) = 1,", "(o) = 1]; }"],
  "many reserved ranges": [
    "message M {",
    (i) => `reserved ${3 * i + 1} to ${3 * i + 2}; bool f${i}=${3 * i + 3};`,
    "}",
  ],
  "many reserved names": ["message M { reserved ", (i) => `"n${i}",`, '"n"; }'],
  "many imports": ["message M {}", (i) => `import "d/f${i}.proto";`],
  "many methods": ["message M {} service S {", (i) => `rpc R${i}(M) returns (M);`, "}"],
  "line comments": ["", "// a\n", "message M {}"],
  "block comments on one line": ["", "/** a */", "message M {}"],
  "one line of slashes": ["message M {}", "/"],
  spaces: ["", " ", "message M {}"],
  "line breaks before a mistake": ["", "\r\n", "}"],
  semicolons: ["message M {}", ";"],
  "letters, as in base64": ["", "Cg"],
  "other alphabets": ["// ", "語", "\nmessage M {}"],
};

function fileOf([head, part, tail = ""]: Shape, size: number): string {
  let text = head;
  for (let i = 0, used = head.length + tail.length; ; i++) {
    const next = typeof part === "string" ? part : part(i);
    used += Buffer.byteLength(next);
    if (used > size) return text + tail;
    text += next;
  }
}

/** Returns the least CPU time of some runs, in seconds. It includes the start of Node. */
function secondsFor(path: string, text: string): number {
  writeFileSync(path, text);
  const script = `ulimit -t ${MAX_SECONDS}; TIMEFORMAT="%U %S"; time "$@" >/dev/null 2>&1`;
  const args = ["-c", script, "bash", process.execPath, command, "explain", "0a0161", "--value-schema", path];
  let least = Number.POSITIVE_INFINITY;
  for (let run = 0; run < RUNS && (run === 0 || least < MAX_SECONDS / 2); run++) {
    const [user, system] = spawnSync("bash", args, { encoding: "utf8" }).stderr.trim().split(/\s/).slice(-2);
    least = Math.min(least, Number(user) + Number(system));
  }
  return least;
}

const folder = mkdtempSync(join(tmpdir(), "kwire-protos-"));
console.log(`${"shape".padEnd(36)}  a tenth    whole  ratio`);
for (const [name, shape] of Object.entries(SHAPES)) {
  if (!new RegExp(pattern).test(name)) continue;
  const [tenth, whole] = [10, 1].map((divisor) =>
    secondsFor(join(folder, "a.proto"), fileOf(shape, MAX_SCHEMA_SIZE / divisor)),
  );
  const ratio = whole! / tenth!;
  console.log(
    `${name.padEnd(36)} ${tenth!.toFixed(2).padStart(6)} s ${whole!.toFixed(2).padStart(6)} s ${ratio.toFixed(1).padStart(6)}`,
  );
  if (!(ratio <= 10) || whole! > MAX_SECONDS / 2) process.exitCode = 1;
}
rmSync(folder, { recursive: true });
