import { counted } from "../../../core/text/index.ts";
import { type Outgoing, requestName } from "../../../live/client/index.ts";

/** More requests than this are only counted. */
const MAX_NAMED = 3;

/** Says what a check sent: `Produce v9 with acks=0, then ApiVersions v0`. */
export function sentText(requests: readonly Outgoing[], split: number | undefined): string {
  const names = requests.map((request) => requestName(request) + (request.hasResponse ? "" : " with acks=0"));
  const kinds = [...new Set(names)];
  const isFew = names.length <= MAX_NAMED && kinds.length === names.length;
  const all = isFew ? names.join(", then ") : `${names.length} requests (${kinds.join(" and ")})`;
  return split === undefined ? all : `${all} in pieces of ${counted(split, "byte")}`;
}
