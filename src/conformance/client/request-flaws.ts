import { defaultCatalog } from "../../core/catalog/index.ts";
import { decode } from "../../core/codec/index.ts";
import type { DecodedFrame } from "../../core/protocol/index.ts";
import { findRuleNotes } from "../../core/rules/index.ts";
import type { Finding } from "../../core/trace/index.ts";
import { Reader } from "../../core/wire/index.ts";
import { foundText } from "../../inspect/render/index.ts";
import type { NodeCall } from "../cluster/index.ts";

/** Something that is wrong in one request. */
export interface RequestFlaw {
  reason: string;
  ruleId: string;
  /** A broker serves the request anyway. So the flaw only fails the checks of its own rule, and hides no other fault. */
  isTolerated: boolean;
}

/** The findings for which a broker rejects a batch. */
const REJECTED: Partial<Record<Finding["code"], string>> = {
  "wrong-crc": "crc-range",
  "wrong-last-offset-delta": "batch-offsets",
  "wrong-lz4-checksum": "compressed-records",
  error: "exact-fields",
};

/** The broken rules for which a broker refuses a request for good. A fixed list keeps a released suite as it is. */
const REFUSED = [
  "metadata-by-name",
  "special-timestamps",
  "client-software",
  "valid-acks",
  "records-required",
  "one-batch",
  "batch-offsets",
  "no-control-batch",
  "zstd-version",
  "transactional-id",
  "client-member-id",
  "join-by-heartbeat",
];

/** Reads a request strictly, with its batches, subscriptions and assignments. */
export function findRequestFlaws(call: NodeCall): RequestFlaw[] {
  const { decoded, refusal, api, version, requestBytes } = call;
  const flag = (ruleId: string, fact: string, isTolerated = false): RequestFlaw => ({
    ruleId,
    reason: `${api} v${version}: ${fact}`,
    isTolerated,
  });
  if (refusal === "version") return [flag("common-version", `the broker only accepts ${call.offeredVersions}.`)];
  if (refusal === "no-login") return [flag("sasl-first", "the connection isn't logged in.")];
  if (refusal === "malformed" && !decoded)
    return [
      {
        ruleId: "size-prefix",
        reason: `A frame has the impossible size ${new Reader(requestBytes).int32()}.`,
        isTolerated: false,
      },
    ];
  if (!decoded) return [];
  const { error, findings, root } = decoded;
  const unreadable = error && {
    ruleId: "exact-fields",
    reason: `${error.message}.`,
    isTolerated: refusal !== "malformed",
  };
  if (refusal === "malformed") return [unreadable!];
  return [
    ...(unreadable ? [unreadable] : []),
    ...findings.map((found) => {
      const ruleId = api === "Produce" ? REJECTED[found.finding.code] : undefined;
      return flag(ruleId ?? "exact-fields", `${foundText(found)}.`, ruleId === undefined);
    }),
    ...findRuleNotes(root).map(({ rule, text }) => flag(rule, `${text.split(". ")[0]}.`, !REFUSED.includes(rule))),
    ...listEmbeddedErrors(decoded).map((text) => flag("embedded-version", `${text}.`, true)),
  ];
}

function listEmbeddedErrors({ api, body }: DecodedFrame): string[] {
  const { protocols = [], assignments = [] } = body as {
    protocols?: { metadata: Uint8Array }[];
    assignments?: { assignment: Uint8Array }[];
  };
  if (api.name === "JoinGroup")
    return protocols.flatMap(({ metadata }) => readEmbedded("ConsumerProtocolSubscription", metadata));
  return assignments.flatMap(({ assignment }) => readEmbedded("ConsumerProtocolAssignment", assignment));
}

/** Returns the error that Java would have. */
function readEmbedded(name: string, bytes: Uint8Array): string[] {
  const version = bytes.length < 2 ? -1 : new Reader(bytes).int16();
  if (version < 0) return [`a ${name} doesn't start with a version`];
  const catalog = defaultCatalog();
  const { error } = decode(catalog.layout(name, Math.min(version, catalog.newestVersion(name))), bytes, { start: 2 });
  return error ? [error.message] : [];
}
