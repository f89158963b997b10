import { groupsByKey } from "../../core/collections/index.ts";
import { amountOf, capital, named } from "../../core/text/index.ts";
import type { WriteTry } from "../ledger/index.ts";
import { about, type Evidence, type Remark } from "./remarks.ts";

/** Whether the tap has read all logs that the verdict needs. */
export function restsOnLog({ log, history }: Evidence): boolean {
  if (!log || log.copy.problem || log.doubted.size > 0 || history.batches.start > 0) return false;
  return unreadOf(log, history).size === 0;
}

/** Says where the log couldn't confirm the wire. */
export function* logRemarks(evidence: Evidence): Generator<Remark> {
  const { log, history, tally } = evidence;
  if (!log && tally.sent > 0)
    yield ["limit", "The log: this verdict rests on the wire alone. The final report reads the log."];
  if (log) {
    for (const [problem, own] of unreadOf(log, history)) {
      const topics = named(
        "topic",
        own.map(({ partition }) => partition.topic),
      );
      yield [
        "limit",
        `The log of ${topics} can't be read: ${problem}. For those records, the verdict rests on the wire alone.`,
      ];
    }
    for (const topic of log.doubted)
      yield [
        "doubt",
        `${capital(named("topic", topic))} has none of the confirmed records. They are lost, unless the topic was created again.`,
        about("topic", [topic]),
      ];
    if (log.pending > 0)
      yield [
        "doubt",
        `Consumers can't read ${amountOf(log.pending, "confirmed record")} yet. A follower or the marker of a transaction may be late.`,
      ];
    if (log.hasRemoved)
      yield ["limit", `Whether the log had the records at offsets that compaction or retention has emptied.`];
    if (history.batches.start > 0)
      yield ["limit", "Whether the log has the oldest records: there were too many to remember them all."];
  }
  yield* acksRemarks(evidence);
}

/** The writers whose logs weren't read, by the reason. */
function unreadOf(log: NonNullable<Evidence["log"]>, { writers }: Evidence["history"]): Map<string, WriteTry[]> {
  const reasonOf = ({ partition }: WriteTry): string => {
    if (log.compared.has(partition)) return "";
    if (!partition.hasName) return "the tap hasn't seen the topic's name";
    return partition.isFormer ? "the topic was deleted" : (log.copy.problemOf(partition.topic) ?? "");
  };
  const unread = groupsByKey(writers.values(), reasonOf);
  unread.delete("");
  return unread;
}

function* acksRemarks({ log, history, ledger, tally }: Evidence): Generator<Remark> {
  const writers = [...history.writers.values()];
  const isUnread = ({ partition }: WriteTry): boolean => !log?.compared.has(partition);
  const clientsOf = (own: WriteTry[]): string =>
    named(
      "client",
      own.map(({ client }) => client.name),
    );
  const hasLostLeader = ({ partition: { topic, index, isFormer } }: WriteTry): boolean =>
    !isFormer && Boolean(log?.copy.hasOutage || ledger.cluster.topics.get(topic)?.formerLeaders?.has(index));
  if (writers.some((writer) => writer.acks === 0 && isUnread(writer)))
    yield ["limit", "Whether a broker stored the records sent with acks=0: brokers don't respond to such requests."];
  const hasty = writers.filter(({ acks }) => acks === 1);
  const exposed = hasty.filter((writer) => isUnread(writer) && hasLostLeader(writer));
  if (exposed.length > 0)
    yield [
      "doubt",
      `${capital(clientsOf(exposed))} used acks=1, and a leader has moved or is down. Only the log can show whether records were lost.`,
      about(
        "topic",
        exposed.map(({ partition }) => partition.topic),
      ),
    ];
  else if (hasty.length > 0 && tally.countOf("lost") === 0)
    yield [
      "limit",
      `A crash of a leader, which no rule can cause. With acks=1, ${clientsOf(hasty)} can lose confirmed records in such a crash.`,
    ];
}
