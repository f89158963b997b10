import { frameworkIn, LIBRARIES, type Library, protocolsIn } from "../../../causes/advice/index.ts";
import { advise, type Situation } from "../../../causes/situations/index.ts";
import type { Catalog } from "../../../core/catalog/index.ts";
import { type Verdict, verdictOf } from "../explanation.ts";
import { bytesText } from "../numbers.ts";
import type { Entry } from "./entry.ts";
import { addressSourceIn, libraryIn, targetIn } from "./facts.ts";
import type { Match } from "./match-entry.ts";
import { rootText } from "./unknown-text.ts";
import { wireDetails } from "./wire-details.ts";

const GUESS = "This is a guess. Only some everyday words match, and nothing in the line says that it's about Kafka.";
/** Programs that contain the Java client. */
const IN_JAVA: readonly (string | undefined)[] = ["broker", "Streams", "Connect", "Spring"];

/**
 * Explains what an entry tells of, with the entry's own facts.
 * @param entry undefined if somebody has asked for the situation or the error code by name
 * @param libraryOfLog the library that other entries show
 */
export function matchVerdict(catalog: Catalog, match: Match, entry?: Entry, libraryOfLog?: Library): Verdict {
  const { situation, code, size, program, certainty } = match;
  const guess = certainty === "possible" ? [GUESS] : [];
  if (!situation) {
    const verdict = codeVerdict(catalog, code!);
    return guess.length > 0 ? { ...verdict, certainty, why: [GUESS, ...verdict.why] } : verdict;
  }
  const text = entry?.text ?? "";
  const ofProgram = IN_JAVA.includes(program) ? "Java" : LIBRARIES.find((own) => own === program);
  const library = libraryIn(text) ?? libraryOfLog ?? ofProgram;
  const source = addressSourceIn(text);
  const target = targetIn(text);
  // Commands need an address that works for a new client. A broker's own log has those of its peers.
  const isUsable = source?.from === "bootstrap" || (source === undefined && situation.atBootstrap !== undefined);
  const details = size ?? wireDetails(catalog, situation.id, text);
  const error = code === undefined ? undefined : catalog.findError(code);
  const line = entry?.text ?? "";
  const use = library === "Java" ? frameworkIn(line, program) : {};
  const reader = { library, ...use, protocols: protocolsIn(`${line} ${error?.name}`), line: withoutPayload(line) };
  const { happened, impact, causes, steps } = advise(situation, reader, isUsable ? target : { ...target, broker: "" });
  const root = entry?.root && entry.root.depth > match.depth ? [`The root cause is ${rootText(entry.root.text)}.`] : [];
  const allSteps = size ? size.advice.map((own) => ({ text: own, code: [] })) : steps;
  return {
    kind: size ? "number" : "log-line",
    certainty,
    title: details?.title ?? (error ? `${error.name} (${error.code})` : situation.title),
    faults: [],
    why: [...guess, happened, ...addressFacts(situation, text), ...(details?.why ?? []), ...root, impact],
    advice: [
      ...allSteps.map((step) => [step.text, ...step.code.map((line) => `\`${line}\``)].join(" ")),
      `More on the site (kwire serve): /troubleshoot/${situation.id}/`,
    ],
    situation: {
      id: situation.id,
      title: situation.title,
      harmless: situation.harmless,
      library,
      framework: use.framework,
      causes: size ? [] : causes,
      steps: allSteps,
    },
  };
}

/** Applications log the record next to its error. The numbers in its JSON or after `payload=` aren't Kafka's. */
function withoutPayload(text: string): string {
  return text
    .replace(/\b(?:payload|value|key)=['"].{0,2000}/g, "")
    .replace(/\\?"\w{1,60}\\?": ?\d{1,20}/g, (member) => (/timeout|interval|max/i.test(member) ? member : ""));
}

/** Says which address has failed, and where the client got it. */
function addressFacts({ area }: Situation, text: string): string[] {
  if (area !== "network" && area !== "tls" && area !== "login") return [];
  const source = addressSourceIn(text);
  const { broker } = targetIn(text);
  if (!source || !broker) return [];
  if (source.from === "bootstrap")
    return [`\`${broker}\` is a bootstrap address: it's from the client's own settings.`];
  const whose = source.brokerId === undefined ? "a broker" : `broker ${source.brokerId}`;
  const isLoopback = /^(?:localhost|127\.)/.test(broker);
  const warning = isLoopback ? " That only works on the broker's own host, or in its container." : "";
  return [`\`${broker}\` is the address that ${whose} advertises.${warning}`];
}

/** Explains an error code that has no situation. */
function codeVerdict(catalog: Catalog, code: number): Verdict {
  const error = catalog.findError(code);
  if (error)
    return verdictOf(
      "log-line",
      "certain",
      `${error.name} (${code})`,
      [error.about],
      [`It is ${error.retriable ? "" : "not "}retriable. kwire errors ${error.name} shows its causes.`],
    );
  const other = catalog.findError(((code << 24) >> 16) | ((code >> 8) & 0xff));
  return verdictOf("log-line", "likely", `Unknown error code ${code}`, [
    `Its two bytes are ${bytesText(code, 2)}.`,
    other
      ? `In big-endian order they are ${other.code}, ${other.name}.`
      : "It is the client's own code, or the reader lost its place.",
  ]);
}
