import { expect, test } from "vitest";
import { editedBytes } from "../../../src/core/wire/index.ts";
import { fc } from "../../fast-check.ts";

test("edits in any order do what splices of an array do", async () => {
  const edit = fc.record({ at: fc.nat(12), remove: fc.nat(3), insert: fc.uint8Array({ maxLength: 3 }) });
  await fc.assert(
    fc.property(fc.uint8Array(), fc.array(edit), (bytes, edits) => {
      const expected = [...bytes];
      for (const { at, remove, insert } of edits) expected.splice(at, remove, ...insert);
      expect([...editedBytes(bytes, edits)]).toEqual(expected);
    }),
  );
});
