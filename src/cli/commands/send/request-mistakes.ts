import type { Catalog } from "../../../core/catalog/index.ts";
import { blankSecrets, openDoc } from "../../../inspect/edit/index.ts";
import { nameMistakes, toMalformedFrame } from "../../../inspect/malformed/index.ts";
import { splitRequests } from "../../../live/client/index.ts";
import { formatMistakes } from "../../io/mistakes-text.ts";

/**
 * Names the mistakes in the first malformed request. Undefined if all are valid, or nothing simple explains it.
 * @param hasFailed whether sending failed. Otherwise, an unknown API or version is no sign of a mistake
 */
export async function describeRequestMistakes(
  catalog: Catalog,
  input: Uint8Array,
  hasFailed: boolean,
): Promise<string | undefined> {
  const requests = splitRequests(input, catalog);
  const index = requests.findIndex(({ frame, bytes }) => (frame ? toMalformedFrame(frame, bytes) : hasFailed));
  if (index < 0) return undefined;
  const { explain } = await import("../../../troubleshoot/explain/index.ts");
  // With a wrong size, the bytes after the request belong to it too. `explain` finds where it ends.
  const { verdicts, frames } = explain(catalog, input.subarray(requests[index]!.bytes.byteOffset - input.byteOffset));
  const verdict = (frames[0]?.verdicts ?? verdicts)[0]!;
  const { kind, reading, decoded } = verdict;
  if (kind !== "request" || verdict.faults.length === 0 || !reading || !decoded) return undefined;
  const answer = await nameMistakes(catalog, { reading, bytes: decoded.bytes, source: "header" });
  if (!answer) return undefined;
  const { lines, fix } = answer;
  const headline = `${index > 0 ? `Frame ${index + 1}, ` : ""}${answer.headline}`;
  if (answer.isFixWithheld) return formatMistakes({ headline, lines });
  if (!fix || !verdict.fix) return undefined;
  // `send` never prints a request, and a fix can quote some of its bytes.
  const { blanked } = blankSecrets(catalog, openDoc(catalog, { subject: reading, bytes: fix.bytes, locks: [] }));
  // What the fix removes is in no field, so it may be a secret too.
  const removesData = verdict.mistakes!.some(({ places }) =>
    places.some(({ start, end }) => start > 0 && decoded.bytes.subarray(start, end).filter(Boolean).length > 1),
  );
  const fixLine =
    blanked.length > 0 || removesData ? "For the fix, pass the request to kwire decode." : `Fix: ${fix.text}.`;
  return formatMistakes({ headline, lines: [...lines, fixLine] });
}
