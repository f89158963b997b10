import type { Catalog } from "../../catalog/index.ts";
import type { ByteSlice, OpenedRecord } from "../../records/index.ts";
import { MAX_NODES, type NodeBudget, note } from "../../trace/index.ts";
import { openCoordinatorRecord } from "./coordinator-record.ts";
import { LOG_TOPICS, type LogTopic, logTopic } from "./log-topics.ts";
import { openMetadataRecord } from "./metadata-record.ts";
import type { LogRecord } from "./whole-message.ts";

const OPENERS: Readonly<Record<LogTopic["kind"], typeof openCoordinatorRecord>> = {
  "coordinator-key": openCoordinatorRecord,
  metadata: openMetadataRecord,
};

/**
 * Decodes the key and value of a record in one of Kafka's own topics. Invalid content isn't decoded, and a finding says
 * why. If the topic isn't known, the record is only decoded if all its bytes fit the format of exactly one topic.
 */
export function openLogRecord(
  catalog: Catalog,
  topic: string | undefined,
  key: ByteSlice | null,
  value: ByteSlice | null,
  budget: NodeBudget = { left: MAX_NODES },
): OpenedRecord {
  const record: LogRecord = { key, value, budget };
  if (topic !== undefined) {
    const format = logTopic(topic);
    return format ? OPENERS[format.kind](catalog, format.artifact, record) : {};
  }
  const before = budget.left;
  const fits = Object.entries(LOG_TOPICS).flatMap(([name, { kind, artifact }]) => {
    const opened = OPENERS[kind](catalog, artifact, record);
    return opened.fits ? [{ name, opened }] : [];
  });
  const [fit] = fits;
  if (!fit || fits.length > 1) {
    budget.left = before;
    return {};
  }
  for (const node of [...(fit.opened.key ?? []), ...(fit.opened.value ?? [])])
    if (node.of.kind === "body") note(node, { code: "assumed", topic: fit.name });
  return fit.opened;
}
