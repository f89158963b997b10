import { describe, expect, test } from "vitest";
import { KwireError } from "../../../src/core/error/index.ts";
import { resolveLayout } from "../../../src/core/layout/index.ts";
import { loadSchema } from "../../../src/core/schema/index.ts";

const field = (name: string, type: string): object => ({ name, type, versions: "0+" });
const bytes = (count: number): object[] => Array.from({ length: count }, (_, i) => field(`F${i}`, "int8"));
const struct = (name: string, fields: object[]): object => ({ name, versions: "0+", fields });

/** Structs that each use the next one twice. */
function doubling(count: number): object {
  const fieldsOf = (i: number): object[] => [field("A", `S${i + 1}`), field("B", `S${i + 1}`)];
  const commonStructs = Array.from({ length: count }, (_, i) =>
    struct(`S${i}`, i < count - 1 ? fieldsOf(i) : bytes(1)),
  );
  return { fields: [field("Top", "S0")], commonStructs };
}

/** Structs inside each other, each with a name of 100 characters. */
function nested(depth: number): object {
  let fields = bytes(1);
  for (let i = 0; i < depth; i++) {
    const name = `S${i}`.padEnd(100, "x");
    fields = [{ ...field(name, name), fields }];
  }
  return { fields };
}

/** Common structs that each use the same struct of the message's fields. */
function sharing(count: number): object {
  const commonStructs = Array.from({ length: count }, (_, i) => struct(`S${i}`, [field("Inline", "Inline")]));
  return { fields: [{ ...field("Inline", "Inline"), fields: bytes(count) }], commonStructs };
}

describe("a schema whose fields would fill the memory is refused:", () => {
  test.each([
    ["10 structs that each use the next one twice", doubling(10), "fits"],
    ["31 of them", doubling(31), "limit"],
    ["900 of them", doubling(900), "schema"],
    ["50 structs with the same struct of 50 fields", sharing(50), "fits"],
    ["1,000 structs with the same struct of 1,000 fields", sharing(1_000), "schema"],
    ["structs whose names make a path of 900 characters", nested(9), "fits"],
    ["structs whose names make a path of 2,000 characters", nested(20), "limit"],
    ["100 fields in 99 versions", { fields: bytes(100), validVersions: "0-98" }, "fits"],
    ["100 fields in 32,767 versions", { fields: bytes(100), validVersions: "0-32766" }, "limit"],
    ["no fields in 32,767 versions", { validVersions: "0-32766" }, "limit"],
  ])("%s", (_, properties, outcome) => {
    const base = { type: "data", name: "Example", validVersions: "0", flexibleVersions: "none", fields: [] };
    const read = (): string => {
      try {
        resolveLayout(loadSchema(JSON.stringify({ ...base, ...properties }), "example.json"), 0);
        return "fits";
      } catch (error) {
        if (!(error instanceof KwireError)) throw error;
        return error.code;
      }
    };
    expect(read()).toBe(outcome);
  });
});
