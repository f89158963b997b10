import { type Catalog, closestNames, defaultCatalog } from "../../core/catalog/index.ts";
import { KwireError } from "../../core/error/index.ts";
import type { Version } from "../../core/names/index.ts";
import { listKnownLibraries, listLibraryNames } from "../../troubleshoot/known-problems/index.ts";
import { isVersion, usage } from "../commands/arguments.ts";
import type { DirectionOptions } from "../commands/subject.ts";
import { findMeanings, inferKind, listKind, resolveMeanings } from "./find-meanings.ts";
import type { Meaning } from "./meaning.ts";
import { formatCommand } from "./proposal.ts";

/** The flags of `kwire show`. */
interface LookUpOptions extends DirectionOptions {
  /** The flag that selects a part of a page: `tree`. */
  part: string | undefined;
  release?: string;
}

/** For these kinds, kwire doesn't know what a release has. */
const KINDS_WITHOUT_RELEASE = ["rule", "setting", "gotcha", "problem", "client", "release"];

/**
 * Looks up arguments of `kwire show` that aren't a page's name and version.
 * @returns the text to print, or the arguments of the command that prints it
 * @throws KwireError if they mean nothing, or several things
 */
export function lookUp(catalog: Catalog, args: readonly string[], options: LookUpOptions): string | readonly string[] {
  const text = args.join(" ");
  const ofKind = options.part ? [] : listKind(catalog, text).filter((meaning) => isInRelease(meaning, options.release));
  if (ofKind.length > 0) return ofKind.map(({ command }) => `${formatCommand({ args: command })}\n`).join("");
  const isNameAndVersion = args.length <= 2 && args.slice(1).every(isVersion);
  const refuse = (reason: string, hint?: string): KwireError =>
    new KwireError(reason, { code: isNameAndVersion ? "unknown-message" : "usage", hint });
  // A message that the chosen schemas lack must not become a field with its name.
  if (isNameAndVersion && (defaultCatalog().findApi(args[0]!) ?? defaultCatalog().findMessage(args[0]!)))
    catalog.api(args[0]!);
  const { meanings, version } = resolveMeanings(catalog, text);
  const wanted = meanings.filter((meaning) => fits(meaning, version, options));
  const [first] = wanted;
  // A number alone is an API key.
  if (!first || /^-?\d+$/.test(text)) {
    if (meanings.some(({ field }) => field))
      throw refuse(`"${text}": the field is only in another version or direction`);
    const unknown = findMeanings(catalog, text).length === 0 && inferKind(catalog, text);
    if (unknown) {
      const { kind, name } = unknown;
      throw refuse(
        `kwire doesn't know the ${kind} "${name}"`,
        `List the ${kind}s that it knows: kwire show ${kind.toLowerCase()}s`,
      );
    }
    const library = findSimilarLibrary(text);
    if (library)
      throw refuse(`unknown name "${text}"`, `kwire knows a client library with a similar name: kwire show ${library}`);
    if (isNameAndVersion) catalog.api(args[0]!);
    throw usage("show", `"${text}": after the name, expected a version: 2 or v2, or a field`);
  }
  const areOfOnePage = wanted.every(({ field, command }) =>
    field
      ? field.subject === first.field?.subject
      : command.join().toLowerCase() === first.command.join().toLowerCase(),
  );
  if (!areOfOnePage) throw refuse(`"${text}" has several meanings`);
  if (!isInRelease(first, options.release))
    throw refuse(
      `Kafka ${options.release} doesn't have the ${first.kind} ${first.names[0]}: it was added in ${first.since}`,
    );
  if (options.release !== undefined && KINDS_WITHOUT_RELEASE.includes(first.kind))
    throw refuse(`--release doesn't apply to the ${first.kind} "${first.names[0]}": leave it out`);
  if (!first.render && first.command[0] === "show") {
    const number = version === "latest" ? first.subject?.newest : version;
    return number === undefined ? first.command : [...first.command, String(number)];
  }
  if (options.part) throw refuse(`--${options.part} needs an API or a message, got the ${first.kind} "${text}"`);
  return first.render ? wanted.map(({ render }) => render!()).join("\n") : first.command;
}

/** Finds the name of a client library that a text may misspell. */
function findSimilarLibrary(text: string): string | undefined {
  const names = listKnownLibraries().flatMap(listLibraryNames);
  const isOfSimilarLength = ({ length }: string): boolean => Math.abs(length - text.length) <= 1;
  // Two edits make any short word out of a short name.
  const isClose = (name: string): boolean => name.length > 4 || name[0] === text[0];
  return closestNames(text, names.filter(isOfSimilarLength).filter(isClose))[0];
}

function isInRelease({ since }: Meaning, release: string | undefined): boolean {
  return !since || !release || since.localeCompare(release.replace(/^v/i, ""), "en", { numeric: true }) <= 0;
}

function fits({ kind, subject, field }: Meaning, version: Version, { request, response }: DirectionOptions): boolean {
  if (!field) return version === undefined || subject !== undefined || kind === "format";
  if ((request && field.message.type !== "request") || (response && field.message.type !== "response")) return false;
  return version === undefined || field.history.byVersion.has(version === "latest" ? field.subject.newest : version);
}
