// The warnings and errors from the programs' sources: how they are listed and stored.
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are code of Scala and JavaScript
import { describe, expect, test } from "vitest";
import { INTERNAL, readLabels } from "../../../scripts/record/statements/labels.ts";
import { phrasesOf } from "../../../scripts/record/statements/list.ts";
import { SOURCES } from "../../../scripts/record/statements/sources.ts";
import { templateAt } from "../../../scripts/record/statements/templates.ts";
import { listFolder } from "../../../src/live/folders/index.ts";
import { findSituation, type Program } from "../../../src/troubleshoot/situations/index.ts";

const PROGRAMS = Object.keys(SOURCES) as Program[];

describe("the message of a call", () => {
  test.each([
    ['log.warn("No paper in {}: " + "the till stops", till, e);', "No paper in …: the till stops"],
    ['new TillException("No paper in " + name(till) + " since noon")', "No paper in … since noon"],
    ['error(s"No paper in $till after ${timeout.ms} ms" +\n  s" today", e)', "No paper in … after … ms today"],
    ['log(rk, LOG_ERR, "TILL",\n "No paper in %s [%" PRId32\n "]: " /* ) */ "stop", a, b)', "No paper in … […]: stop"],
    ["log.error(\n  f'No paper in {till}, '\n  'so it stops')", "No paper in …, so it stops"],
    ["new Error(`No paper in ${till}`, { retriable: false })", "No paper in …"],
    ['errors.New(fmt.Sprintf("no paper in %q for 100%%", till))', "no paper in … for 100"],
  ])("%s", (code, template) => expect(templateAt(code, code.indexOf("(") + 1).replace(/^…/, "")).toBe(template));

  test.each([
    ["No paper in … after …ms of waiting for a new roll", ["of waiting for a new roll", "no paper in"]],
    [
      "One two three four five six seven eight nine ten eleven … and more",
      ["one two three four five six seven eight nine ten"],
    ],
    ["Failed: …", []],
  ])("%s is identified by its longest fixed words", (template, phrases) => {
    expect(phrasesOf(template).map((words) => words.join(" "))).toEqual(phrases);
  });
});

describe("catalog/statements", () => {
  test("has a file for each program", () => {
    const files = listFolder(new URL("../../../catalog/statements/", import.meta.url));
    expect(files.sort()).toEqual(PROGRAMS.map((program) => `${program}.json`).sort());
  });

  test.each(PROGRAMS)("%s has only fingerprints, and labels that exist", (program) => {
    const labels = [...readLabels(program)];
    expect(labels.filter(([key]) => !/^\w{1,4}\.\w\.\w{1,6}(?:\+\w{1,4}\.\w\.\w{1,6})*$/.test(key))).toEqual([]);
    expect(labels.filter(([, label]) => label !== INTERNAL && !findSituation(label))).toEqual([]);
    expect(labels).not.toEqual([]);
  });
});
