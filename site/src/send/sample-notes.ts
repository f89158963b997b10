import { formatJson, type JsonValue } from "../../../src/core/codec/index.ts";
import { counted } from "../../../src/core/text/index.ts";
import type { Affected, PreparedRequest, RequestFacts } from "../../../src/inspect/edit/index.ts";
import { button, make } from "../workbench/dom.ts";

/** A longer list would push the topics and groups out of view. */
const MAX_LISTED = 8;

/** Names the placeholders of the smallest sample, if it has any, and links to the editor. */
export async function describePlaceholders({ bytes, facts }: PreparedRequest): Promise<HTMLElement | undefined> {
  const paths = facts?.remaining.filter(({ isPlaceholder }) => isPlaceholder).map(({ path }) => path) ?? [];
  if (!facts?.isSmallest || paths.length === 0) return undefined;
  const fact = ["This sample has placeholders instead of real values: ", ...listInCode(paths), ". "];
  // A static import would split the files of the workbench's first load.
  const later = await import("../workbench/later.ts").catch(() => undefined);
  if (!later) return make("p", {}, ...fact);
  const { api, version } = facts;
  const share = later.toWorkbenchFragment(
    { kind: "frame", api, version, direction: "request", sizePrefix: true },
    bytes,
  );
  const link = make("a", { href: `${document.body.dataset.root ?? ""}workbench/#${share}` }, "Edit the request");
  return make("p", {}, ...fact, link, " to put in your own values.");
}

/** Says what kwire has changed or needs, if anything, and offers to send the request without that. */
export function describeChanges(
  { facts, unset }: PreparedRequest,
  label: string,
  sendUnchanged: () => void,
): HTMLElement | undefined {
  const changes = [...new Set(facts?.changes.map(formatValue))];
  if (changes.length + unset.length === 0) return undefined;
  const text = changes.length > 0 ? ["kwire has set ", ...listInCode(changes), ". "] : [];
  const asItIs = button(label, sendUnchanged, { className: "link" });
  return make("p", { className: "soft" }, ...text, asItIs);
}

/** Names the values that the user must set. */
export function describeUnset({ unset }: PreparedRequest): HTMLElement {
  const paths = listInCode(unset.map(({ path }) => path));
  return make("p", { role: "status" }, "Set ", ...paths, ". Empty bytes can stop the clients that read them.");
}

/** Says what a request can change, and which of its values nobody has chosen. */
export function describeEffects({ affected, isDamaged, remaining }: RequestFacts): HTMLElement[] {
  const names = affected.flatMap((each, index) => [index > 0 ? ", " : "", ...formatAffected(each)]);
  const texts = remaining.map(formatValue);
  const values =
    texts.length > MAX_LISTED
      ? [make("textarea", { readOnly: true, rows: 6, ariaLabel: "Values of the sample" }, texts.join("\n"))]
      : [...listInCode(texts), "."];
  const paragraphs = [
    affected.length > 0 && ["It affects ", ...names, "."],
    isDamaged && ["kwire can't decode all of it, so it may affect more."],
    remaining.length > 0 && ["It still has these values of the sample: ", ...values],
  ];
  return paragraphs.flatMap((parts) => (parts ? make("p", {}, ...parts) : []));
}

function formatAffected({ kind, name, isPrefix }: Affected): (Node | string)[] {
  if (name === null) return [`every ${kind}`];
  return [isPrefix ? `every ${kind} that begins with ` : `${kind} `, make("code", {}, name || '""')];
}

function formatValue({ path, value }: RequestFacts["changes"][number]): string {
  // All batches get the same changes, so their paths are left out.
  const name = path.replace(/^.*\.(?=records\[)/, "");
  return `${name}=${value instanceof Uint8Array ? `(${counted(value.length, "byte")})` : formatJson(value as JsonValue)}`;
}

function listInCode(texts: readonly string[]): (Node | string)[] {
  // A path can be wider than the dialog.
  const withBreaks = (text: string): (Node | string)[] =>
    text.split(/(?<=[.=])/).flatMap((part) => [part, make("wbr")]);
  return texts.flatMap((text, index) => [index > 0 ? ", " : "", make("code", {}, ...withBreaks(text))]);
}
