import { expect, test } from "vitest";
import type { Described, FindingKind } from "../../../src/troubleshoot/diagnosis/check.ts";
import { groupFindings } from "../../../src/troubleshoot/diagnosis/group-findings.ts";

/** A kind of finding that isn't in the catalogue. */
interface Kind extends Pick<FindingKind, "role"> {
  id: string;
  follows?: readonly Kind[];
}

const cause: Kind = { id: "cause" };
const other: Kind = { id: "other" };
const effect: Kind = { id: "effect", follows: [cause] };
const sequel: Kind = { id: "sequel", follows: [effect] };
const harm: Kind = { id: "harm", role: "harm", follows: [cause, effect] };
const symptom: Kind = { id: "symptom", role: "symptom" };
const sign: Kind = { id: "sign", role: "symptom" };
const NOTE = { isNote: true };

function found(kind: Kind, more: Partial<Described> = {}): Described {
  const picture = { title: "", unit: "count" as const, lines: [] };
  const follows = (kind.follows ?? []).map(({ id }) => id);
  return {
    kind: kind as FindingKind,
    follows,
    summary: kind.id,
    subjects: ["app"],
    details: [],
    fix: "",
    evidence: [],
    picture,
    ...more,
  };
}

/** Each group as its summary, and the lines under it. */
function told(...findings: Described[]): string[] {
  return groupFindings(findings).map(({ root }) => [root.summary, ...root.details].join(" | "));
}

test("problems come before notes, and otherwise the order stays", () => {
  expect(told(found(cause, NOTE), found(sequel), found(other))).toEqual(["sequel", "other", "cause"]);
});

test("a chain is listed under its first cause, in any order", () => {
  expect(told(found(sequel), found(effect), found(cause))).toEqual([
    "cause | As a result: sequel. | As a result: effect.",
  ]);
});

test("findings need a name in common, and `affects` replaces the subjects", () => {
  expect(told(found(cause), found(effect, { subjects: ["web"] }))).toEqual(["cause", "effect"]);
  expect(told(found(cause, { affects: [] }), found(effect))).toEqual(["cause", "effect"]);
  expect(told(found(cause, { affects: ["web"] }), found(effect, { subjects: ["web"] }))).toHaveLength(1);
  expect(told(found(cause, { subjects: [undefined] }), found(effect, { subjects: [undefined] }))).toHaveLength(2);
});

test.each([
  [9, 2],
  [10, 1],
  [50, 1],
  [51, 2],
])("an effect at %i s of a cause from 20 to 40 s makes %i findings", (time, count) => {
  expect(told(found(cause, { during: [20, 40] }), found(effect, { during: [time, time] }))).toHaveLength(count);
});

test("a symptom goes under any finding, but a known cause wins", () => {
  expect(told(found(symptom), found(other))).toEqual(["other | At the same time: symptom."]);
  expect(told(found(other), found(cause), found({ ...symptom, follows: [cause] }))).toEqual([
    "other",
    "cause | As a result: symptom.",
  ]);
});

test("of two symptoms, the problem is on top, then the earlier one, then the first", () => {
  const later = { during: [5, 9] as const };
  expect(told(found(symptom, NOTE), found(sign, later))).toEqual(["sign | At the same time: symptom."]);
  expect(told(found(symptom, later), found(sign, { during: [4, 9] }))).toEqual(["sign | At the same time: symptom."]);
  expect(told(found(symptom), found(sign))).toEqual(["symptom | At the same time: sign."]);
});

test("harm stays a finding, right after the group of its cause", () => {
  expect(
    told(found(harm), found(cause, { affects: ["web"] }), found(effect, { affects: ["web", "app"] }), found(other)),
  ).toEqual(["cause | As a result: effect.", "harm | This follows from the problem above: cause.", "other"]);
});

test("harm that is only a note comes after all problems", () => {
  expect(told(found(cause), found(harm, NOTE), found(other))).toEqual(["cause", "other", "harm"]);
});

test("harm that follows from harm isn't lost", () => {
  expect(told(found(cause), found(harm), found({ id: "worse", role: "harm", follows: [harm] }))).toHaveLength(3);
});

test.each([effect, harm, symptom])("the problem $id isn't hidden under a note", (kind) => {
  expect(told(found(cause, NOTE), found(kind))).toEqual([kind.id, "cause"]);
});

test("findings that explain each other stay on their own", () => {
  const egg: Kind = { id: "egg", follows: [{ id: "hen" }] };
  const hen: Kind = { id: "hen", follows: [egg] };
  expect(told(found(egg), found(hen), found(symptom))).toEqual(["egg", "hen", "symptom"]);
});

test("two checks that find one incident make one finding, which is the problem", () => {
  const twin = { id: cause.id };
  expect(told(found(cause), found(twin, { summary: "twin" }))).toEqual(["cause"]);
  expect(told(found(cause, NOTE), found(twin, { summary: "twin" }))).toEqual(["twin"]);
  expect(told(found(cause), found(cause))).toEqual(["cause", "cause"]);
});

test("a group is related to the subjects of its consequences", () => {
  const [group] = groupFindings([found(cause), found(effect, { subjects: ["orders"], affects: ["app"] })]);
  expect([...group!.related]).toEqual(["app", "orders"]);
});
