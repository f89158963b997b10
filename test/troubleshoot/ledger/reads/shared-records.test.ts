import { expect, test } from "vitest";
import { SharedRecords } from "../../../../src/troubleshoot/ledger/reads/shared-records.ts";
import { fc } from "../../../fast-check.ts";

const SIZE = 12;
const TIMES = { memberId: "m", deliveredAt: 1, sentAt: 1, lockedUntil: 31 };
const newRecords = (budget: { left: number }) => new SharedRecords(undefined as never, "queue", budget);
const acquire = (records: SharedRecords, start: number, end: number, more = {}) =>
  records.acquire({ start, end, isGap: false, deliveries: 1, ...TIMES, ...more });
const acknowledge = (records: SharedRecords, start: number, end: number, more = {}) =>
  records.acknowledge({ start, end, type: "accept", result: "confirmed", ...TIMES, ...more });

test("ranges say the same as a state for each offset, and stay within their budget", () => {
  const step = fc.tuple(fc.constantFrom("offer", "acquire", "accept", "release"), fc.nat(SIZE), fc.nat(SIZE));
  const property = fc.property(fc.array(step, { maxLength: 30 }), (steps) => {
    const budget = { left: 100 };
    const records = newRecords(budget);
    const states = new Array<string | undefined>(SIZE).fill(undefined);
    for (const [type, start, end] of steps) {
      const before = states.slice(start, end);
      if (type === "offer" && start < end) records.offer({ start, end, isGap: false, deliveries: 1, ...TIMES });
      else if (type === "acquire") acquire(records, start, end);
      else
        expect(acknowledge(records, start, end, { type })).toBe(
          type === "accept" && before.some((state) => state && state !== "done"),
        );
      for (let offset = start; offset < end; offset++)
        if (type === "acquire") states[offset] = "acquired";
        else if (type === "offer") states[offset] ??= "offered";
        else if (states[offset] && states[offset] !== "done") states[offset] = type === "accept" ? "done" : "released";
      expect(states.map((_, offset) => records.at(offset)?.state)).toEqual(states);
      expect(budget.left).toBe(100 - records.ranges.length);
    }
  });
  fc.assert(property);
});

test("a long run of accepted records is one range", () => {
  const records = newRecords({ left: 10 });
  for (let start = 0; start < 100; start += 2) {
    acquire(records, start, start + 2);
    for (const offset of [start + 1, start]) acknowledge(records, offset, offset + 1);
  }
  expect(records.ranges).toMatchObject([{ start: 0, end: 100, state: "done" }]);
});

test("beyond its budget, it says that it is full", () => {
  const records = newRecords({ left: 2 });
  for (const start of [0, 2, 4]) acquire(records, start, start + 1);
  expect([records.isFull, records.ranges.length]).toEqual([true, 2]);
});

test("a late response doesn't undo what another member has done since", () => {
  const records = newRecords({ left: 10 });
  acquire(records, 0, 5, { memberId: "b", deliveries: 2, deliveredAt: 2 });
  acquire(records, 0, 5);
  acknowledge(records, 0, 5, { type: "release" });
  acknowledge(records, 0, 5, { result: "refused" });
  expect(records.ranges).toMatchObject([{ state: "acquired", memberId: "b", deliveries: 2 }]);
});

test("only a confirmed renewal extends a lock", () => {
  const records = newRecords({ left: 10 });
  acquire(records, 0, 2);
  acknowledge(records, 0, 1, { type: "renew", lockedUntil: 50 });
  acknowledge(records, 1, 2, { type: "renew", lockedUntil: 50, result: "refused" });
  expect(records.ranges).toMatchObject([
    { state: "acquired", lockedUntil: 50 },
    { state: "acquired", lockedUntil: 31 },
  ]);
});
