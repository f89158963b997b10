import type { Framework } from "./frameworks.ts";
import type { Library } from "./libraries.ts";
import type { BrokerSideProtocol } from "./setting.ts";

/** How a member talks to its coordinator. */
export type GroupProtocol = "classic" | BrokerSideProtocol;

/** All group protocols, the most common first. */
export const GROUP_PROTOCOLS: readonly GroupProtocol[] = ["classic", "consumer", "share", "streams"];

/** The others only have the classic protocol. */
const SUPPORTED: Partial<Record<Library | Framework, readonly GroupProtocol[]>> = {
  Java: GROUP_PROTOCOLS,
  librdkafka: ["classic", "consumer", "share"],
  "franz-go": ["classic", "consumer", "share"],
  platformatic: ["classic", "consumer"],
  Connect: ["classic", "consumer"],
  Streams: ["classic", "streams"],
  Spring: ["classic", "consumer", "share"],
};

/** The requests, errors and classes that give a protocol away. The first that fits wins. */
const SIGNS: readonly (readonly [RegExp, readonly GroupProtocol[]])[] = [
  [/Streams(?:Group|Membership)|Streams member|group\.protocol\W{1,4}streams/i, ["streams"]],
  [/Share(?:Group|Consumer|Heartbeat|Membership|Fetch|Acknowledge)|\bshare (?:group|consumer)/i, ["share"]],
  [/ConsumerGroupHeartbeat|Consumer(?:HeartbeatRequest|Membership)Manager|AsyncKafkaConsumer/, ["consumer"]],
  [/group\.protocol\W{1,4}consumer/i, ["consumer"]],
  [/MEMBER_EPOCH|UNRELEASED_INSTANCE_ID|fenced from the group/, ["consumer", "share", "streams"]],
  [
    /\b(?:Heartbeat|JoinGroup|SyncGroup)(?:Request)?\b|ILLEGAL_GENERATION|(?:Consumer|Abstract)Coordinator/,
    ["classic"],
  ],
];

/** Returns the group protocols that a library has. */
export function protocolsOf(program: Library | Framework): readonly GroupProtocol[] {
  return SUPPORTED[program] ?? ["classic"];
}

/** Returns the group protocols that a line or the name of an API can be about. Undefined if it doesn't show. */
export function protocolsIn(text: string): readonly GroupProtocol[] | undefined {
  return SIGNS.find(([sign]) => sign.test(text))?.[1];
}
