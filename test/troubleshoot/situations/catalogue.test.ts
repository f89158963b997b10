import { expect, test } from "vitest";
import { checked } from "../../../scripts/catalog/check-situation.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { CLIENT_SETTINGS, FRAMEWORKS, LIBRARIES, SERVER_SETTINGS } from "../../../src/troubleshoot/advice/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { settingsIn } from "../../../src/troubleshoot/situations/advise.ts";
import {
  advise,
  allSituations,
  causesOfError,
  causesOfFinding,
  commandsOf,
  type FindingId,
  findSituation,
  follows,
  HARMLESS_LABELS,
  type Situation,
  situationAreas,
} from "../../../src/troubleshoot/situations/index.ts";

const catalog = defaultCatalog();
const AREA_IDS = situationAreas().map(({ id }) => id);
// `allSituations` would hide a repeated ID.
const SITUATIONS = situationAreas().flatMap(({ situations }) => situations);
const PROGRAMS: readonly string[] = [...LIBRARIES, ...FRAMEWORKS, "broker", "other", "any"];

/** Returns the faults that a check finds, each after the ID of its situation. */
function faultsOf(check: (situation: Situation) => readonly string[]): string[] {
  return SITUATIONS.flatMap((situation) => check(situation).map((fault) => `${situation.id}: ${fault}`));
}

function repeatedIn(values: readonly string[]): string[] {
  return values.filter((value, i) => values.indexOf(value) !== i);
}

function messagesOf({ messages = {} }: Situation): string[] {
  return Object.values(messages).flat();
}

test.each<[object, string]>([
  [{ follow: [] }, 'did you mean "follows"'],
  [{ steps: [{ text: "Look.", commands: [{ name: "describeTopic", topik: "a" }] }] }, 'did you mean "topic"'],
  [{ messages: { kafkjs: ["a"] } }, 'did you mean "kafkajs"'],
  [{ finding: { principle: "writes", foundIff: "" } }, 'did you mean "foundIf"'],
  [{ finding: { principle: "write", foundIf: "" } }, "expected a principle"],
  [{ finding: { principle: "writes", foundIf: "", notUnder: ["b"] } }, 'expected an entry of "follows"'],
])("the build refuses a situation with %j", (keys, error) => {
  expect(() => checked({ id: "a", steps: [], ...keys } as unknown as Situation, ["writes"])).toThrow(error);
});

test("a diagnosis has the causes that the catalogue lists for each finding and each error code", () => {
  for (const { id, finding, follows = [], errors = [], causes } of SITUATIONS) {
    const ofFindings = follows.filter((cause) => findSituation(cause)?.finding && !finding?.notUnder?.includes(cause));
    if (finding) expect(causesOfFinding(id as FindingId)).toEqual(ofFindings);
    for (const name of errors) expect(causesOfError(name)).toMatchObject({ id, causes });
  }
});

test("each situation and each area has its own ID", () => {
  expect(repeatedIn([...AREA_IDS, ...SITUATIONS.map(({ id }) => id)])).toEqual([]);
  expect(allSituations()).toEqual(SITUATIONS);
});

test("the situations and areas that a situation names exist", () => {
  const missing = faultsOf(({ follows = [], atBootstrap = [], atAdvertised = [] }) =>
    follows
      .filter((name) => !AREA_IDS.includes(name))
      .concat(atBootstrap, atAdvertised)
      .filter((id) => !findSituation(id)),
  );
  expect(missing).toEqual([]);
});

test("error codes, programs and degrees of harm exist", () => {
  const missing = faultsOf(({ errors = [], messages = {}, harmless }) => [
    ...errors.filter((name) => catalog.findError(name)?.name !== name),
    ...Object.keys(messages).filter((program) => !PROGRAMS.includes(program)),
    ...(harmless in HARMLESS_LABELS ? [] : [harmless]),
  ]);
  expect(missing).toEqual([]);
});

test("settings exist, in steps and in placeholders", () => {
  const missing = faultsOf(({ happened, impact, causes, steps }) => {
    const texts = [happened, impact, ...causes, ...steps.map(({ text }) => text)];
    const ofClients = [...texts.flatMap(settingsIn), ...steps.flatMap(({ setting }) => setting ?? [])];
    const ofServers = steps.flatMap(({ commands = [], serverSettings = [] }) => [
      ...serverSettings,
      ...commands.flatMap(({ setting }) => setting ?? []),
    ]);
    return [
      ...ofClients.filter((name) => !(name in CLIENT_SETTINGS)),
      ...ofServers.filter((name) => !(name in SERVER_SETTINGS)),
    ];
  });
  expect(missing).toEqual([]);
});

test("each step's commands can be written, and its libraries exist", () => {
  const faults = faultsOf(({ steps }) => [
    ...steps.flatMap((step) => commandsOf(step)).filter((line) => /undefined|\{[a-z]/.test(line)),
    ...steps.flatMap(({ only = [] }) => only).filter((own) => ![...LIBRARIES, ...FRAMEWORKS].includes(own)),
  ]);
  expect(faults).toEqual([]);
});

test("no situation follows from its own consequence", () => {
  expect(faultsOf((a) => SITUATIONS.filter((b) => follows(a, b) && follows(b, a)).map(({ id }) => id))).toEqual([]);
  expect(faultsOf(({ id, follows = [] }) => follows.filter((name) => name === id))).toEqual([]);
});

test("no error code and no message is in two situations", () => {
  expect(repeatedIn(SITUATIONS.flatMap(({ errors = [] }) => errors))).toEqual([]);
  // The matcher ignores case, punctuation, numbers and the order of phrases.
  const keyOf = (message: string): string =>
    message
      .toLowerCase()
      .split(" … ")
      .map((phrase) => phrase.match(/\b[a-z_]\w*/g)?.join(" "))
      .sort()
      .join(" … ");
  expect(repeatedIn(SITUATIONS.flatMap((own) => [...new Set(messagesOf(own).map(keyOf))]))).toEqual([]);
});

test("each library that has a message for a situation gets a cause and a step", () => {
  const empty = faultsOf((situation) =>
    [undefined, ...LIBRARIES.filter((library) => situation.messages?.[library])]
      .filter((library) => {
        const { causes, steps } = advise(situation, { library });
        return (causes.length === 0 && !situation.wraps) || steps.length === 0;
      })
      .map((library) => library ?? "an unknown library"),
  );
  expect(empty).toEqual([]);
});

test("each message leads to its situation", () => {
  const misled = faultsOf((situation) =>
    messagesOf(situation).flatMap((message) => {
      const answer = explain(catalog, message.replaceAll(" … ", " ")).verdicts[0]!.situation;
      const found = answer?.id;
      // Some messages also show where the address is from.
      const isRight = found && [situation.id, situation.atBootstrap, situation.atAdvertised].includes(found);
      return isRight ? [] : [`"${message}" leads to ${found}`];
    }),
  );
  expect(misled).toEqual([]);
});
