import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { decode, encode, formatJson, fromJson, parseJson, toJson } from "../../../src/core/codec/index.ts";
import { fromHex, toHex } from "../../../src/core/wire/index.ts";

/** An empty list, an empty string, a float64 and a bool. */
const quota = defaultCatalog().layout("ClientQuotaRecord", 0);

/** @source Kafka 4.4.0: its converter hands doubles to Jackson, which quotes what JSON has no number for */
test.each([
  ["7ff8000000000000", '"NaN"'],
  ["7ff0000000000000", '"Infinity"'],
  ["fff0000000000000", '"-Infinity"'],
  ["8000000000000000", "-0.0"],
  ["3ff8000000000000", "1.5"],
  ["43f0000000000000", "1.8446744073709552e+19"],
])("float64 %s is %s in JSON, and back", (hex, text) => {
  const bytes = `0101${hex}0000`;
  const { value, error } = decode(quota, fromHex(bytes)!);
  expect(error).toBeUndefined();
  const json = formatJson(toJson(quota, value).json);
  expect(json).toContain(`"value":${text}`);
  expect(toHex(encode(quota, fromJson(quota, parseJson(json))))).toBe(bytes);
});
