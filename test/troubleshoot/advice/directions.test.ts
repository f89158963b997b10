// Reads the amounts back from what `explain` and `diagnose` print, and compares them with the defaults and the line.
import { describe, expect, test } from "vitest";
import { checked } from "../../../scripts/catalog/check-situation.ts";
import { type AmountName, type SettingDirection, USUAL } from "../../../src/troubleshoot/advice/amounts.ts";
import {
  CLIENT_SETTINGS,
  type ClientSettingName,
  FRAMEWORKS,
  findSetting,
  LIBRARIES,
  SAFE_MINIMUM,
  SERVER_SETTINGS,
} from "../../../src/troubleshoot/advice/index.ts";
import type { Setting } from "../../../src/troubleshoot/advice/setting.ts";
import {
  advise,
  allSituations,
  type Situation,
  type SituationStep,
} from "../../../src/troubleshoot/situations/index.ts";
import { readGoldenFixes } from "../diagnosis/golden-fixes.ts";

const READERS = [
  ...LIBRARIES.map((library) => ({ library })),
  ...FRAMEWORKS.map((framework) => ({ library: "Java" as const, framework })),
  { library: "Java", framework: "Connect", role: "producer" },
  { library: "Java", framework: "Connect", role: "consumer" },
] as const;
type Reader = (typeof READERS)[number];

const OF_SERVERS: Setting[] = Object.entries(SERVER_SETTINGS).map(([name, own]) => ({ ...own, name }));
const GO_UNITS: Record<string, number> = { Millisecond: 1, Second: 1000, Minute: 60_000 };
/** `a=1`, `a: 1`, `A = 3 * time.Second` and `kgo.A(time.Minute)`. */
const ASSIGNMENT =
  /(?:^|--add-config )(?:kgo\.)?([\w.]+)(?: = |=|: |\()(?=\d|time\.)(\d+)?(?: \* )?(?:time\.(\w+))?(?=[ )]|$)/;

/** An amount that a step prints. */
interface Printed {
  place: string;
  step: SituationStep;
  setting: Setting;
  value: number;
}

function printedFor(reader: Reader, line?: string): Printed[] {
  return allSituations().flatMap((situation) =>
    situation.steps.flatMap((step) => {
      const own = step.setting && findSetting(reader, step.setting);
      const known = own ? [own, ...(own.inConsumer ? [own.inConsumer] : []), ...OF_SERVERS] : OF_SERVERS;
      const code =
        advise({ ...situation, steps: [step] }, { ...reader, line }).steps.find(({ isCheck }) => !isCheck)?.code ?? [];
      return code.flatMap((printed) => {
        const [, name, number = "1", unit] = ASSIGNMENT.exec(printed) ?? [];
        const setting = known.find((other) => other.name === name);
        const value = Number(number) * (unit ? GO_UNITS[unit]! : 1);
        return setting ? { place: `${situation.id}: ${printed}`, step, setting, value } : [];
      });
    }),
  );
}

function isBeyond(value: number, bound: number, direction: SettingDirection | undefined): boolean {
  return direction === "raise" ? value > bound : direction === "lower" && value < bound;
}

const placesOf = (printed: readonly Printed[]): string[] => printed.map(({ place }) => place);

describe.each(READERS)("%j", (reader) => {
  test("each printed amount is beyond the default, or is the default if the step takes a change back", () => {
    const printed = printedFor(reader);
    const isRight = ({ step, setting, value }: Printed): boolean =>
      isBeyond(value, setting.default!, step.direction) || (step.isUndo === true && value === setting.default);
    expect(printed.length).toBeGreaterThan(30);
    expect(placesOf(printed.filter((own) => !isRight(own)))).toEqual([]);
  });

  test.each([
    ["bytes", 5_000_000],
    ["bytes", 2_097_152],
    ["bytes", 150_000_000],
    ["bytes", 3_000_000_000],
    ["ms", 50_000],
    ["ms", 120_000],
    ["ms", 900_000],
    ["ms", 7_200_000],
  ])("a step raises %s above the %d in the line, and stays within what works", (unit, seen) => {
    const raised = printedFor(reader, `failed after ${seen} ${unit}`).filter(
      ({ step, setting }) => step.direction === "raise" && setting.unit?.replace("duration", "ms") === unit,
    );
    const isRight = ({ setting, value }: Printed): boolean => value > seen && value <= (setting.highest ?? 2 ** 31 - 1);
    expect(raised.length > 0).toBe(seen < 2 ** 31);
    expect(placesOf(raised.filter((own) => !isRight(own)))).toEqual([]);
  });

  test.each([0, 1, 20, 400, 20_000, 100_000])("a step lowers a setting below the %d that the line gives it", (seen) => {
    const line = Object.keys(USUAL).map((name) => `${name}=${seen}`);
    const lowered = printedFor(reader, line.join(" ")).filter(
      ({ step, setting }) => step.direction === "lower" && !(setting.name in SERVER_SETTINGS),
    );
    expect(lowered.length > 0 || seen < 100).toBe(true);
    expect(placesOf(lowered.filter(({ value }) => value >= seen))).toEqual([]);
  });
});

test("a client setting has usual values and a default in each library if and only if it's an amount", () => {
  const faults = (Object.keys(CLIENT_SETTINGS) as ClientSettingName[]).flatMap((name) =>
    Object.entries(CLIENT_SETTINGS[name].libraries)
      .filter(([, own]) => [own.unit, own.default].some((key) => (key !== undefined) !== name in USUAL))
      .map(([library]) => `${name} in ${library}`),
  );
  expect(faults).toEqual([]);
});

test.each<[SituationStep, string]>([
  [{ text: "Allow more time.", setting: "transaction.timeout.ms" }, 'expected "direction"'],
  [{ text: "Keep more.", commands: [{ name: "setTopicSetting", setting: "retention.ms" }] }, 'expected "direction"'],
  [{ text: "Use one.", serverSettings: ["offsets.topic.replication.factor"] }, 'expected "direction"'],
  [{ text: "Lower it.", setting: "linger.ms", direction: "raise" }, 'expected the word "raise"'],
  [{ text: "Look.", comands: [] } as SituationStep, 'did you mean "commands"'],
])("the build refuses the step %j", (step, error) => {
  expect(() => checked({ id: "a", steps: [step] } as unknown as Situation, [])).toThrow(error);
});

test("each fix of a recorded incident says which way to change an amount, and its values go that way", () => {
  const ofClients = (Object.keys(USUAL) as AmountName[]).flatMap((name) =>
    Object.values(CLIENT_SETTINGS[name].libraries),
  );
  // `timeout` is a word, too.
  const names = [...ofClients, ...OF_SERVERS].filter(({ name, unit }) => unit && name !== "timeout");
  const sentences = new Set(readGoldenFixes().flatMap(({ fix }) => fix.split(/(?<=\.) (?=[A-Z])/)));
  const withAmount = [...sentences].filter((sentence) => names.some(({ name }) => sentence.includes(name)));
  expect(withAmount.length).toBeGreaterThan(20);
  expect(withAmount.filter((own) => !/\b(?:raise|lower)\b/i.test(own) && !own.includes(SAFE_MINIMUM))).toEqual([]);
  const values = withAmount.flatMap((sentence) =>
    names.flatMap(({ name, default: byDefault }) => {
      const value = new RegExp(`${name}(?:=| to | and \\S+ to )(\\d+)`).exec(sentence)?.[1];
      const direction = /\blower\b/i.test(sentence) ? "lower" : "raise";
      return value ? { sentence, isRight: isBeyond(Number(value), byDefault!, direction) } : [];
    }),
  );
  expect(values.length).toBeGreaterThan(2);
  expect(values.filter(({ isRight }) => !isRight)).toEqual([]);
});
