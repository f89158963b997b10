import type { KnownLibrary } from "./known-problem.ts";
import { libraryData } from "./library-data.ts";

let libraries: KnownLibrary[] | undefined;

/** Lists the client libraries that kwire has tested. */
export function listKnownLibraries(): readonly KnownLibrary[] {
  libraries ??= JSON.parse(libraryData) as KnownLibrary[];
  return libraries;
}

/** Lists the names that lead to a library, its own first. */
export function listLibraryNames({ name, title, aliases, wrappers }: KnownLibrary): string[] {
  return [...new Set([name, title, ...aliases, ...wrappers])];
}

/** Finds a library by one of its names or the ID of a confirmed problem, in any case. */
export function findKnownLibrary(text: string): KnownLibrary | undefined {
  const isText = (name: string): boolean => name.toLowerCase() === text.toLowerCase();
  const hasProblem = ({ problems }: KnownLibrary): boolean =>
    problems.some(({ id, realKafka }) => realKafka && isText(id));
  return listKnownLibraries().find((library) => listLibraryNames(library).some(isText) || hasProblem(library));
}
