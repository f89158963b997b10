/** A guide: its page below `guides/`, its title, and what it teaches. */
export interface Guide {
  slug: string;
  title: string;
  about: string;
  /** What people search for when they need it. */
  aliases: readonly string[];
}

/** All guides by group, in the order in which a learner reads them. */
export const guideGroups: readonly { title: string; guides: readonly Guide[] }[] = [
  {
    title: "First steps",
    guides: [
      {
        slug: "first-conversation",
        title: "A first conversation",
        about: "Connect, find the leader, and write a record.",
        aliases: ["getting started", "tutorial", "hello", "client"],
      },
      {
        slug: "read-records",
        title: "Read it back",
        about: "Fetch your first record, and wait for the next one.",
        aliases: ["consume", "consumer", "fetch session"],
      },
    ],
  },
  {
    title: "Basics",
    guides: [
      {
        slug: "messages",
        title: "How to read a message",
        about: "Numbers, strings, varints and tagged fields.",
        aliases: ["frame", "message format", "read a message", "endianness", "byte order"],
      },
      {
        slug: "record-batches",
        title: "Record batches",
        about: "The batch, its CRC, compression and control batches.",
        aliases: ["magic", "crc", "crc32c", "record batch", "batch"],
      },
    ],
  },
  {
    title: "Write a client",
    guides: [
      {
        slug: "consumer-groups",
        title: "Consumer groups",
        about: "Share partitions with others, and store your position.",
        aliases: ["consumer group", "group coordinator", "rebalance", "assignment"],
      },
      {
        slug: "share-groups",
        title: "Share groups",
        about: "Read a topic like a queue, and acknowledge each record.",
        aliases: ["share group", "share consumer", "queue", "acquisition lock"],
      },
      {
        slug: "transactions",
        title: "Transactions",
        about: "Write without duplicates, then all or nothing.",
        aliases: ["exactly once", "idempotent producer", "eos", "transaction"],
      },
      {
        slug: "errors-and-retries",
        title: "Errors and retries",
        about: "What to do about each error, and how long to wait.",
        aliases: ["retry", "retries", "backoff", "timeout", "throttle"],
      },
      {
        slug: "authentication",
        title: "Authentication",
        about: "TLS, PLAIN and SCRAM.",
        aliases: ["sasl", "scram", "tls", "ssl", "password", "login"],
      },
    ],
  },
  {
    title: "Write a server",
    guides: [
      {
        slug: "build-a-broker",
        title: "Build a broker",
        about: "Respond to a real client, in the order of the CodeCrafters challenge.",
        aliases: ["codecrafters", "mock broker", "server"],
      },
      {
        slug: "files-on-disk",
        title: "Files on disk",
        about: "Segments, indexes and the cluster's metadata.",
        aliases: ["log segment", "index file", "__cluster_metadata", "segment"],
      },
      {
        slug: "election",
        title: "A KRaft election",
        about: "How controllers elect a leader, and when a voter grants its vote.",
        aliases: ["kraft", "raft", "quorum", "leader election"],
      },
    ],
  },
];

/** All guides without their groups. */
export const guideList: readonly Guide[] = guideGroups.flatMap((group) => group.guides);
