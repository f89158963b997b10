import { expect, test } from "vitest";
import { scheduleRestarts } from "../../../../src/conformance/broker/durability/play-together.ts";

const parseSignals = (letters: string) => [...letters].map((letter) => (letter === "T" ? "SIGTERM" : "SIGKILL"));

test.each([
  ["", "", [0]],
  ["KK KK", "KK", [0, 0]],
  ["KK TK", "TKK", [1, 0]],
  ["KK TT", "TTKK", [2, 0]],
  ["KK TK TT", "TTKK", [2, 1, 0]],
  ["KT TK K", "TKT", [1, 0, 1]],
])("checks with the signals '%s' share the restarts '%s'", (lists, signals, starts) => {
  expect(scheduleRestarts(lists.split(" ").map(parseSignals))).toEqual({ signals: parseSignals(signals), starts });
});
