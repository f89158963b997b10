// Writes `catalog/client-errors.json`: the names that clients have for each error code, and fingerprints of their sentences.
// Then it prints how many of their texts `explain` recognizes. It downloads the clients with npm, pip, Go and Maven.
import { writeFileSync } from "node:fs";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import {
  type ClientErrors,
  errorFinder,
  fingerprintOf,
  HEAD_WORDS,
  nameKey,
  wordsIn,
} from "../../src/troubleshoot/error-texts/error-texts.ts";
import { LineWords } from "../../src/troubleshoot/error-texts/words.ts";
import { type ClientError, readClientErrors } from "../catalog/client-errors.ts";

/** Logs truncate long sentences, and releases change their ends. So a start of this many words counts too. */
const START_WORDS = 8;

const catalog = defaultCatalog();
const errors = catalog.errors.filter(({ code }) => code !== 0);
const clients = Object.entries(readClientErrors()).map(([client, own]) => {
  const known = own.filter(({ code }) => errors.some((error) => error.code === code));
  if (known.length === 0) throw new Error(`no errors found in ${client}`);
  return { client, known };
});
// Redpanda prints Kafka's names, some of them old. Other programs print the names as words.
const kafkas = errors.flatMap(({ code, name, formerNames }) =>
  [name, ...formerNames.map((former) => former.name)].map((name) => ({
    code,
    name,
    message: name.replaceAll("_", " "),
  })),
);
const all = [...kafkas, ...clients.flatMap(({ known }) => known)];

const names = codesBy(({ name }) => (name.toUpperCase() === "UNKNOWN" ? [] : [nameKey(name)]));
for (const { name } of errors) names.delete(nameKey(name));
const sentences = codesBy(({ message }) => {
  // Without the client's label, a short sentence could be anybody's.
  const bare = wordsIn(message.replace(/^(?:Broker|kafka server):/, ""));
  return [wordsIn(message), bare.length > HEAD_WORDS + 1 ? bare : []]
    .filter(({ length }) => length >= HEAD_WORDS)
    .flatMap((words) => [fingerprintOf(words), fingerprintOf(words.slice(0, START_WORDS))]);
});
const table: ClientErrors = errors.map(({ code }) => ({
  code,
  names: keysOf(names, code),
  sentences: keysOf(sentences, code),
}));
const rows = table.map((row) => JSON.stringify(row)).join(",\n");
writeFileSync(new URL("../../catalog/client-errors.json", import.meta.url), `[\n${rows}\n]\n`);

const errorsIn = errorFinder(catalog, table);
for (const { client, known } of clients) {
  const texts = known.flatMap(({ code, name, message }) =>
    [name, message].filter(Boolean).map((text) => ({ code, text })),
  );
  const missed = texts.filter(
    ({ code, text }) => errorsIn(new LineWords().read(`12:00 WARN ${text} (retrying)`))[0]?.code !== code,
  );
  const codes = new Set(known.map(({ code }) => code)).size;
  console.log(`${client}: ${codes} codes, ${texts.length - missed.length} of ${texts.length} texts`);
  for (const { code, text } of missed) console.log(`  missed ${code}: ${text}`);
}

function codesBy(keys: (error: ClientError) => string[]): Map<string, Set<number>> {
  const codes = new Map<string, Set<number>>();
  for (const error of all) for (const key of keys(error)) codes.getOrInsert(key, new Set()).add(error.code);
  return codes;
}

/** Returns the keys that only this code has. */
function keysOf(codes: Map<string, Set<number>>, code: number): string[] {
  return [...codes].flatMap(([key, own]) => (own.size === 1 && own.has(code) ? key : [])).sort();
}
