import { existsSync } from "node:fs";
import type { Catalog } from "../../../core/catalog/index.ts";
import type { JsonValue } from "../../../core/codec/index.ts";
import { loadCodecs } from "../../../core/compression/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { hasOwnSize } from "../../../core/protocol/index.ts";
import type { Node } from "../../../core/trace/index.ts";
import { toHex } from "../../../core/wire/index.ts";
import { openDoc, type Subject } from "../../../inspect/edit/index.ts";
import { byteDiffLines, type DiffLeaf, diffBytes } from "../../../inspect/render/index.ts";
import { explain } from "../../../troubleshoot/explain/index.ts";
import { inFile, piecesOf, readInput } from "../../io/input.ts";
import { limitHeapFor } from "../../io/limit-heap.ts";
import { printJson, writeLines } from "../../io/print-pieces.ts";
import { paintMark, style } from "../../io/style.ts";
import type { Terminal } from "../../io/terminal.ts";
import { type CatalogFlags, openCatalog, splitExpected, usage } from "../arguments.ts";
import { expectKafkaBytes } from "../decode/long-input.ts";

/** Compares two messages, leaf by leaf. Sets the exit code to 1 if they differ. */
export async function diffOfBytes(
  terminal: Terminal,
  first: string,
  rest: readonly string[],
  options: CatalogFlags & { as?: string; json?: boolean },
): Promise<void> {
  const [second, ...more] = rest;
  if (second === undefined || more.length > 0) throw usage("diff", "--bytes needs two files, or two texts with bytes");
  const catalog = await openCatalog(terminal, options);
  await loadCodecs();
  const checkStart = (start: Uint8Array): void => expectComparable(catalog, start, options.as);
  const pieces = [
    await readPiece(terminal, first, "first", checkStart),
    await readPiece(terminal, second, "second", checkStart),
  ] as const;
  for (const bytes of pieces) limitHeapFor(bytes);
  const traced = pieces.map((bytes) => ({ bytes, ...traceOf(catalog, bytes, options.as) }));
  const [older, newer] = traced as [(typeof traced)[0], (typeof traced)[0]];
  const rows = diffBytes(older, newer);
  const changed = rows.filter(({ kind }) => kind !== "same");
  if (changed.length > 0) terminal.exitCode = 1;
  if (options.json) {
    const leaf = ({ name, node, bytes }: DiffLeaf): JsonValue => ({
      name,
      start: node.start,
      end: node.end,
      hex: toHex(bytes),
    });
    return printJson(
      terminal,
      changed.map(({ kind, older, newer }) => ({
        kind,
        ...(older && { older: leaf(older) }),
        ...(newer && { newer: leaf(newer) }),
      })),
    );
  }
  const at = firstDifference(pieces[0], pieces[1]);
  const head = at === undefined ? "the same bytes" : `the first difference is at byte 0x${at.toString(16)}`;
  await terminal.write(
    `${style("bold", `${older.title} → ${newer.title}`)}\n${head}; ${pieces[0].length} and ${pieces[1].length} bytes\n\n`,
  );
  if (at !== undefined) await writeLines(terminal, byteDiffLines(rows, ["first", "second"], catalog, paintMark));
}

async function readPiece(
  terminal: Terminal,
  text: string,
  which: string,
  checkStart: (start: Uint8Array) => void,
): Promise<Uint8Array> {
  const [location, input] = existsSync(text)
    ? [text, await readInput(terminal, text, "bytes", (start) => void inFile(text, () => checkStart(start)))]
    : [which, new TextEncoder().encode(text)];
  const [bytes, ...more] = piecesOf(terminal, input, location);
  if (more.length > 0)
    terminal.note(`${location}: found ${more.length + 1} separate byte sequences; comparing the first`);
  return bytes!;
}

function expectComparable(catalog: Catalog, start: Uint8Array, as: string | undefined): void {
  // A wrong flag isn't an error in the bytes.
  if (as !== undefined) subjectOf(catalog, as, start);
  expectKafkaBytes(start, (bytes) => traceOf(catalog, bytes, as).error);
}

function traceOf(
  catalog: Catalog,
  bytes: Uint8Array,
  as: string | undefined,
): { root: Node; title: string; error: KwireError | undefined } {
  if (as !== undefined) {
    const { root, error } = openDoc(catalog, { subject: subjectOf(catalog, as, bytes), bytes, locks: [] });
    return { root, title: as, error };
  }
  const best = explain(catalog, bytes).verdicts.find(({ decoded }) => decoded !== undefined);
  if (!best?.decoded)
    throw new KwireError("can't identify these bytes", {
      code: "usage",
      hint: 'name the message: --as "Fetch 12 response"',
    });
  return { root: best.decoded.root, title: best.title, error: best.decoded.error };
}

/** Parses `Fetch 12 response`, `VoteRequest 2` or `records`. The bytes can start with an int32 size. */
function subjectOf(catalog: Catalog, text: string, bytes: Uint8Array): Subject {
  const [name = "", version = "", direction = "request"] = splitExpected(catalog, text);
  if (name === "records") return { kind: "records" };
  const number = Number(version.replace(/^v/i, ""));
  if (!Number.isInteger(number) || version === "")
    throw usage("diff", `--as: expected a name and a version, got "${text}"`);
  const api = catalog.findApi(name);
  if (!api) return { kind: "message", name: catalog.message(name).name, version: number, stored: true };
  if (direction !== "request" && direction !== "response")
    throw usage("diff", `--as: expected request or response, got "${direction}"`);
  return { kind: "frame", api: api.name, direction, version: number, sizePrefix: hasOwnSize(bytes) };
}

function firstDifference(a: Uint8Array, b: Uint8Array): number | undefined {
  const length = Math.max(a.length, b.length);
  for (let i = 0; i < length; i++) if (a[i] !== b[i]) return i;
  return undefined;
}
