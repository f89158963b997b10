import { type FailoverSettings, NODE_PLACEHOLDER } from "../../../../conformance/broker/index.ts";
import { counted } from "../../../../core/text/index.ts";
import { parseAddress } from "../../../../live/net/index.ts";
import type { Terminal } from "../../../io/terminal.ts";
import { targetOfFlags } from "../../send/flag-target.ts";
import { type ConformanceFlags, wrongUsage } from "../flags.ts";

/** With fewer, no majority is left when one fails. */
const LEAST_NODES = 3;

/** The flags of `kwire test cluster`. */
export interface FailoverFlags extends ConformanceFlags {
  replicas?: number;
  topicConfig?: string[];
  acks?: "all" | "1";
  proxy?: string;
  /** In seconds. */
  failoverLimit?: number;
}

/**
 * Checks a call before anything starts.
 * @param words the arguments before `--`
 * @throws KwireError `usage`
 */
export function readClusterSettings(
  terminal: Terminal,
  words: readonly string[],
  command: readonly string[],
  flags: FailoverFlags,
): FailoverSettings {
  if (words.length !== 1 || command.length === 0)
    throw wrongUsage(
      "expected the nodes' addresses with commas between them, then --, and then the command that starts a node",
    );
  const target = { ...targetOfFlags(words[0], flags, terminal), write: true };
  const nodeCount = target.bootstrap.length;
  if (nodeCount < LEAST_NODES)
    throw wrongUsage(`expected at least ${LEAST_NODES} different addresses, got ${nodeCount}`);
  if (!command.some((word) => word.includes(NODE_PLACEHOLDER)))
    throw wrongUsage(`expected ${NODE_PLACEHOLDER} in the command, which kwire replaces with the node's number`);
  const { replicas = LEAST_NODES, failoverLimit = 60 } = flags;
  if (replicas > nodeCount)
    throw wrongUsage(`--replicas: expected at most ${nodeCount} for ${counted(nodeCount, "node")}, got ${replicas}`);
  return {
    target,
    proxy: flags.proxy === undefined ? undefined : parseAddress(flags.proxy, "--proxy"),
    replicas,
    acks: flags.acks === "1" ? 1 : -1,
    topicConfigs: readTopicConfigs([`min.insync.replicas=${Math.min(2, replicas)}`, ...(flags.topicConfig ?? [])]),
    limitMs: Math.round(1000 * failoverLimit),
  };
}

/** A later value replaces an earlier one, and an empty one removes it. */
function readTopicConfigs(settings: readonly string[]): Record<string, string> {
  const pairs = settings.map((setting): [string, string] => {
    const [, key, value] = /^([^=]+)=(.*)$/s.exec(setting) ?? [];
    if (key === undefined) throw wrongUsage(`--topic-config: expected KEY=VALUE, got ${JSON.stringify(setting)}`);
    return [key, value!];
  });
  return Object.fromEntries([...new Map(pairs)].filter(([, value]) => value !== ""));
}
