import type { Catalog } from "../../../src/core/catalog/index.ts";
import type { ExpectedMessage, Subject } from "../../../src/inspect/edit/index.ts";

/** What a message is called: `Fetch response v12`. */
export function titleOf(subject: Subject): string {
  if (subject.kind === "records") return "Record batches";
  if (subject.kind === "frame") return `${subject.api} ${subject.direction} v${subject.version}`;
  return `${subject.name} v${subject.version}`;
}

/** Returns whether both read a message in the same way. */
export function isSameSubject(a: Subject, b: Subject): boolean {
  if (a.kind === "frame" && b.kind === "frame" && a.sizePrefix !== b.sizePrefix) return false;
  const headers = [a, b].map((subject) => (subject.kind === "frame" ? subject.headerVersion : undefined));
  return titleOf(a) === titleOf(b) && (headers.includes(undefined) || headers[0] === headers[1]);
}

/** Says so if a frame isn't read as the API and version that the reader expects. */
export function describeMismatch(
  subject: Subject,
  { name, version, direction }: ExpectedMessage = {},
): string | undefined {
  if (subject.kind !== "frame" || name === undefined) return undefined;
  if (version === undefined)
    return name === subject.api ? undefined : `Expected ${name}, but this is decoded as ${titleOf(subject)}.`;
  const expected = titleOf({ ...subject, api: name, version, direction: direction ?? subject.direction });
  return expected === titleOf(subject)
    ? undefined
    : `Expected ${expected}, but this is decoded as ${titleOf(subject)}.`;
}

/** The address of a message's reference page below the site's root; undefined if it has none. */
export function pageOf(catalog: Catalog, subject: Subject): string | undefined {
  if (subject.kind === "records") return undefined;
  const name =
    subject.kind === "frame" ? subject.api : (catalog.apiOf(catalog.message(subject.name))?.name ?? subject.name);
  return `${name}/v${subject.version}/`;
}

/** Returns the hint with which the recognizer reads bytes as a subject. */
export function toExpected(subject: Subject): ExpectedMessage {
  if (subject.kind === "records") return { framing: "records" };
  const { version } = subject;
  if (subject.kind === "message") return { name: subject.name, version, framing: subject.stored ? undefined : "body" };
  return {
    name: subject.api,
    version,
    direction: subject.direction,
    framing: subject.sizePrefix ? "frame" : "no-size-prefix",
  };
}
