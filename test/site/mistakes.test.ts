import { describe, expect, test } from "vitest";
import { blankBroken } from "../../site/src/workbench/mistakes/blank-broken.ts";
import { toCorrection } from "../../site/src/workbench/mistakes/correction.ts";
import { openCorrected } from "../../site/src/workbench/mistakes/open-corrected.ts";
import { recognize } from "../../site/src/workbench/recognition.ts";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { fromHex, toHex } from "../../src/core/wire/index.ts";
import { nameOf } from "../../src/inspect/render/index.ts";
import { tilingProblems } from "../trace.ts";
import { PLAIN_LOGIN, withSize, writeProduceResponse } from "./wrong-messages.ts";

const catalog = defaultCatalog();

test.each([2, 1000])("each of %i partitions has its missing field at its gap", (count) => {
  const [opinion] = recognize(writeProduceResponse(count), {
    name: "Produce",
    version: 8,
    direction: "response",
  }).opinions;
  const doc = { ...opinion!.message!, locks: [] };
  const { view, remarks } = openCorrected(catalog, doc, toCorrection(doc.bytes, opinion!)!, {});
  expect(tilingProblems(view.root)).toEqual([]);
  expect(Array.from(remarks, ([node, remark]) => [nameOf(node), node.start, remark])).toEqual(
    Array.from({ length: count }, (_, index) => ["ErrorMessage", 58 + 34 * index, "Missing. See mistake 1."]),
  );
});

describe("a link to a wrong request", () => {
  const SASL_HEADER = "0024 0001 00000007 000161";
  const VERSIONS_HEADER = "0012 0001 00000007 000161";

  /** Each fix replaces the first bytes of the body. */
  test.each([
    ["a secret after too short a length", "SaslAuthenticate", `${SASL_HEADER} 16 ${PLAIN_LOGIN}`, 1, "00000015"],
    ["a secret without a length", "SaslAuthenticate", `${SASL_HEADER} ${PLAIN_LOGIN}`, 0, "00000015"],
    ["a secret that the fix removes", "ApiVersions", `${VERSIONS_HEADER} ${PLAIN_LOGIN}`, 21, ""],
    ["nothing if a zero is extra", "ApiVersions", `${VERSIONS_HEADER} 00`, 1, ""],
  ])("blanks %s", (_, api, hex, remove, inserted) => {
    const subject = { kind: "frame", api, direction: "request", version: 1, sizePrefix: true } as const;
    const bytes = fromHex(withSize(hex))!;
    const insert = new Uint8Array(Buffer.from(inserted, "hex"));
    const size = Uint8Array.of(0, 0, 0, bytes.length - 4 - remove + insert.length);
    const fix = {
      text: "",
      edits: [
        { at: 15, remove, insert },
        { at: 0, remove: 4, insert: size },
      ],
    };
    const { doc } = blankBroken(catalog, { subject, bytes, locks: [] }, toCorrection(bytes, { fix })!);
    expect(toHex(doc.bytes)).toBe(withSize(hex.replace(PLAIN_LOGIN, "78".repeat(21))));
  });
});
