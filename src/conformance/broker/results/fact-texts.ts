/** What an API does wrong if one of a check's `facts` differs from Kafka's. Facts with the same text share an entry. */
export const FACT_TEXTS: Readonly<Record<string, string>> = {
  "(controllerId names a broker)": "returns a `controllerId` that isn't a broker's",
  "(lists the topic)": "doesn't list the topic",
  "(partitions)": "lists the wrong partitions",
  "(session)": "returns the wrong `sessionId`",
  "(has a member ID)": "returns an empty `memberId`",
  "(epochs later)": "returns the wrong `memberEpoch`",
  "(has a higher epoch)": "returns the wrong `producerEpoch`",
  "(has a partition)": "assigns a partition at the wrong time",
  "(leaders without an endpoint)": "names a leader without its address",
  "(has the leader's endpoint)": "leaves out the leader's address",
  "(generations later)": "returns the wrong `generationId`",
  "(has its own ID)": "gives two producers the same ID",
  "(hosts)": "returns the wrong `host`",
  "(ms after the append time)": "returns a timestamp that isn't the append time",
  "(days from the start)": "returns the wrong `timestamp`",
  "(names the leader and its epoch)": "doesn't name the current leader and its epoch",
  "(lists mechanisms)": "lists no mechanisms",
  "(lists ApiVersions)": "leaves ApiVersions out of its list",
  "(has an append time)": "returns no append time",
  "(set on the topic)": "lists the wrong settings as the topic's own",
  "(has moved)": "doesn't show the new leader",
  "(names each ID)": "doesn't name each transactional ID",
  "(partition 0 has a leader)": "lists no partition with a leader for a new topic",
  "(has the same addresses)": "returns other addresses than before",
  "(lists Produce v3 and Fetch v4)": "doesn't list Produce v3 or Fetch v4",
  "(handshake)": "follows a valid handshake that was refused",
  "(login)": "follows a wrong password that wasn't refused as on Kafka",
};

/** Says what an API does wrong if a fact differs. Members and producers share the fact about a higher epoch. */
export function describeFact(api: string, fact: string): string {
  const isMemberEpoch = api === "ConsumerGroupHeartbeat" && fact === "(has a higher epoch)";
  return FACT_TEXTS[isMemberEpoch ? "(epochs later)" : fact] ?? "responds unlike Kafka";
}
