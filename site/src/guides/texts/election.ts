import { exercise } from "../exercise/exercise.ts";
import { chapter, excerpt, type Guide, section, sequence, table, talk, text } from "../guide.ts";
import { response } from "../message.ts";
import { Recording } from "../recording.ts";

const recording = new Recording("election");
const earlyPreVote = recording.find(68, "Vote");
const preVote = recording.find(103, "Vote");
const vote = recording.find(104, "Vote");
const announcement = recording.find(106, "BeginQuorumEpoch");
const firstFetch = recording.find(107, "Fetch");
const secondFetch = recording.find(108, "Fetch");
const rivalVote = recording.find(113, "Vote");
const staleResignation = recording.find(125, "EndQuorumEpoch");
const resignation = recording.find(156, "EndQuorumEpoch");
const successorPreVote = recording.find(169, "Vote");

const refusal = response("Vote", 2, 300, {
  topics: [{ topicName: "__cluster_metadata", partitions: [{ leaderId: -1, leaderEpoch: 7, voteGranted: false }] }],
});
const RESULT = ["[0].errorCode", "leaderId", "leaderEpoch", "voteGranted"];

/** Three real controllers lose their leader, and elect another. */
export const election: Guide = {
  slug: "election",
  title: "A KRaft election, byte by byte",
  lead: [
    "Kafka's controllers elect one leader, which writes the cluster's metadata. Follow a real election, and learn when to ask for a vote and when to grant one.",
    "These bytes were recorded from three controllers of Kafka 4.4. If you're implementing Vote, [step 3](#decide) has the voter's checks in order.",
  ],
  ends: ["Node 3", "node 2"],
  recording,
  // biome-ignore format: a step is a line
  parts: [
    section("overview", "What happens", "The three controllers are the *voters*, and any two are a majority. Each election starts a new *epoch*, which has at most one leader. The *followers* fetch the metadata log from that leader.",
      sequence(["Node 1", "Node 2", "Node 3"], [
        "Node 1 leads epoch 1, and is killed",
        [2, 3, "too-early", "Pre-vote, epoch 1"],
        [3, 2, "too-early", "refused"],
        [3, 2, "ask", "Pre-vote, epoch 1"],
        [2, 3, "would", "granted"],
        [3, 2, "candidate", "Vote, epoch 2"],
        [2, 3, "granted", "granted"],
        "Node 3 leads epoch 2",
        [3, 2, "begin", "BeginQuorumEpoch"],
        [2, 3, "fetch", "Fetch from 15"],
        [3, 2, "leader-change", "LeaderChange"],
        [2, 3, "committed", "Fetch from 16"],
        [3, 2, "committed", "high watermark 16"],
        "Node 1 restarts",
        [1, 2, "fenced", "EndQuorumEpoch"],
        [2, 1, "fenced", "fenced: 3 leads"],
        "Node 3 shuts down",
        [3, 2, "end", "EndQuorumEpoch"],
        [3, 1, "end", "EndQuorumEpoch"],
        [1, 3, "successor", "Pre-vote, epoch 2"],
        [3, 1, "successor", "granted"],
        "Node 1 wins the vote for epoch 3",
      ]),
      text("The capture also has the many Fetch requests with which the voters look for a leader. To get this order of events, node 2 had a fetch timeout of 2 seconds, node 3 had 3 seconds, and both had a long election timeout. Idle leaders wrote no NoOpRecords.", true)),

    chapter("pre-vote", "Ask for a pre-vote", "A follower gives up on its leader after `controller.quorum.fetch.timeout.ms` without a successful Fetch: 2 seconds by default. It then asks all other voters whether it could win. This *pre-vote* keeps one voter with a bad connection from deposing a healthy leader."),
    talk("ask", "“Would you vote for me?”", preVote.request, [
      [6, "Size and header", "", "API key 52, version 2, correlation ID 154."],
      [1, "Cluster ID", "", "The ID that all nodes were formatted with."],
      [1, "Voter ID", "2", "The receiver. In this request, “voter” is the receiver and “replica” is the sender."],
      [4, "Topic and partition", "", "Always partition 0 of `__cluster_metadata`."],
      [1, "Replica epoch", "1", "The sender's current epoch. Don't raise it for a pre-vote."],
      [1, "Replica ID", "3", "The sender."],
      [1, "Replica directory ID", "", "Identifies the sender's disk. A node with a new disk has lost its votes and its log, so it counts as another replica."],
      [1, "Voter directory ID", "", "The receiver's disk, or zero if you don't know it. These IDs are usually random."],
      [1, "Last offset epoch", "1", "The epoch of the last record in the sender's log."],
      [1, "Last offset", "15", "Despite its name, this is the log end offset. The last record is at 14."],
      [1, "Pre-vote?", "yes", "New in v2. If a voter doesn't support v2, go straight to the real vote."],
      [3, "Tagged fields", "0", "End of the partition, the topic and the request."],
    ]),
    talk("would", "“I would.”", preVote.response, [
      [3, "Size and header", "", "Correlation ID 154."],
      [1, "Top-level error", "0", "If this isn't 0, the response has no topics."],
      [4, "Topic and partition", "", "As in the request."],
      [1, "Error", "0", "The request is valid. A refusal has 0 here too."],
      [1, "Leader ID", "1", "The leader that the voter knows for its epoch, even a dead one. -1 means none."],
      [1, "Leader epoch", "1", "The voter's own epoch."],
      [1, "Vote granted?", "yes", "Node 2 has also given up on node 1, and its log isn't ahead. This is no promise: it can grant pre-votes to others too."],
      [2, "Tagged fields", "0", "End of the partition and the topic."],
      [3, "One tagged field", "", "Tag 0 is `NodeEndpoints`, with 18 bytes. It's left out if there's no leader."],
      [5, "Leader's address", "", "Node 1 is at 127.0.0.1, port 19091."],
    ], { after: "With its own pre-vote, node 3 has two of three." }),
    excerpt("too-early", "“No, I still have a leader.”", earlyPreVote.response, RESULT, ["Node 2 had asked a second earlier. Node 3's fetch timeout hadn't expired yet, so it refused."], ["Node 2", "node 3"]),

    chapter("vote", "Ask for the vote", "Node 3 becomes a *candidate*. It raises its epoch, votes for itself, and stores both on disk. Then it asks all other voters again."),
    excerpt("candidate", "“Vote for me in epoch 2.”", vote.request, ["replicaEpoch", "replicaId", "lastOffsetEpoch", "lastOffset", "preVote"], ["Two bytes of the body differ from the pre-vote: the epoch is 2, and `PreVote` is false."]),
    excerpt("granted", "“You have my vote.”", vote.response, RESULT, ["Node 2 has moved to epoch 2, which has no leader yet. Before it responded, it stored its vote in the file `quorum-state`.", "Two of three votes make node 3 the leader. It doesn't wait for node 1."]),

    chapter("decide", "Decide on a vote", "As a voter, first check the request in this order. Stop at the first error. The first two errors are top-level, and the others belong to the partition.",
      table(["If", "Then"], [
        ["`ClusterId` is neither null nor yours", "Return INCONSISTENT_CLUSTER_ID."],
        ["It doesn't name exactly partition 0 of the metadata topic", "Return INVALID_REQUEST."],
        ["`LastOffset` or `LastOffsetEpoch` is negative", "Return INVALID_REQUEST."],
        ["`LastOffsetEpoch` is higher than `ReplicaEpoch`, or equal in a real vote", "Return INVALID_REQUEST."],
        ["`ReplicaEpoch` is lower than your epoch", "Return FENCED_LEADER_EPOCH."],
        ["`ReplicaId` is negative", "Return INVALID_REQUEST."],
        ["`ReplicaEpoch` is higher than your epoch", "Store that epoch, with no leader and no vote, and **go on**. Do this for a pre-vote too, and even if you lead."],
        ["`VoterId` or `VoterDirectoryId` isn't yours", "Return INVALID_VOTER_KEY. A zero directory ID matches any disk. A negative `VoterId` skips this check."],
      ]),
      text("Next, compare the logs. The sender is **up to date** if `LastOffsetEpoch` is higher than the epoch of your last record. If they're equal, `LastOffset` must be at least your log end offset. An empty log has epoch 0 and offset 0."),
      text("Then take the first row that describes you in the current epoch:"),
      table(["You", "Pre-vote", "Real vote"], [
        ["Lead", "Refuse", "Refuse"],
        ["Follow a leader, and have fetched from it since you began to follow", "Refuse", "Refuse"],
        ["Follow without a successful Fetch yet, are a candidate, or have resigned", "Grant if up to date", "Refuse"],
        ["Have voted", "Grant if up to date", "Grant only to the same node ID, and to the same directory ID if you stored one"],
        ["Have given up on this epoch's leader", "Grant if up to date", "Refuse"],
        ["Have no leader, and haven't voted", "Grant if up to date", "Grant if up to date. Store the vote first."],
      ]),
      text("Respond with your epoch and your leader as they are now. Don't check whether the sender is a voter: your list of voters may be out of date. The [quorum's rules](rules/quorum/) name their sources in Kafka's code.")),
    exercise("decide-vote", "Be the voter", "You follow node 3 in epoch 5. Your last record has epoch 5, and your log end offset is 40. Node 1 asks for a real vote in epoch 7, with `LastOffsetEpoch` 4 and `LastOffset` 90. Change the response below, and give it correlation ID {ID}.", refusal, {
      given: vote.response.traced.bytes,
      why: {
        errorCode: "The request is valid, and a refusal isn't an error.",
        leaderId: "Node 3 led epoch 5. You know no leader of epoch 7, so send -1.",
        leaderEpoch: "Move to epoch 7, whether or not you grant the vote.",
        voteGranted: "Epochs count before offsets. Node 1's log is longer, but it ends in an older epoch than yours.",
      },
      done: "You refused, but you're in epoch 7 now. You can still vote for another candidate in it.",
    }),

    chapter("responses", "Count the responses", "**A response doesn't say whether it belongs to a pre-vote or a real vote.** Match it to your request by its correlation ID: above, 154 was the pre-vote and 158 the vote. When you start a round, forget the requests of the last one. Then take the first row that fits:",
      table(["If", "Then"], [
        ["You no longer wait for this correlation ID", "Ignore the response."],
        ["A pre-vote fails with UNSUPPORTED_VERSION", "Start the real vote."],
        ["It has a top-level error", "Count nothing, and ask again after a pause."],
        ["`LeaderEpoch` is lower than your epoch", "Ignore the response."],
        ["`LeaderEpoch` is higher", "Stop your election, and store that epoch. If the response names a leader, follow it."],
        ["It names a leader, and you knew none in this epoch", "Stop your election, and follow that leader."],
        ["The partition has an error", "Count nothing."],
        ["Otherwise", "Count `VoteGranted`, once for each voter."],
      ]),
      text("Each round has a random timeout, between `controller.quorum.election.timeout.ms` and twice that: 1 to 2 seconds by default. If a real vote times out, start again with a pre-vote."),
      text("If a pre-vote times out or can't get a majority, follow your last leader again. If the epoch has none, wait for another random timeout and ask again.")),

    chapter("announce", "Announce the leader", "The other voters don't know yet who has won. The leader tells them, and repeats that for each voter that doesn't fetch from it."),
    talk("begin", "“I lead epoch 2.”", announcement.request, [
      [6, "Size and header", "", "API key 53, version 1, correlation ID 161."],
      [1, "Cluster ID", "", "As in Vote."],
      [1, "Voter ID", "2", "The receiver."],
      [4, "Topic and partition", "", "The metadata log."],
      [1, "Voter directory ID", "", "The receiver's disk."],
      [1, "Leader ID", "3", "The sender."],
      [1, "Leader epoch", "2", "The epoch that it has won."],
      [2, "Tagged fields", "0", "End of the partition and the topic."],
      [4, "Leader's listeners", "", "Where to fetch: listener `CONTROLLER` at 127.0.0.1, port 19093."],
      [2, "Tagged fields", "0", "End of the listener and the request."],
    ]),
    excerpt("follow", "“I follow you.”", announcement.response, ["[0].errorCode", "leaderId", "leaderEpoch"], ["Follow the leader even if you voted for another candidate. If your epoch is higher, return FENCED_LEADER_EPOCH instead."]),

    chapter("replicate", "Fetch from the leader", "The leader doesn't push records. Followers [fetch them](guides/read-records/), and each request tells the leader how much they have stored."),
    excerpt("fetch", "“My log ends at 15.”", firstFetch.request, ["topicId", "currentLeaderEpoch", "fetchOffset", "lastFetchedEpoch", "replicaId"], ["The metadata log has this fixed topic ID, so you need v13 or later. A controller refuses -1 in both epochs: with an empty log, `LastFetchedEpoch` is 0.", "The leader compares `FetchOffset` and `LastFetchedEpoch` with its log. If they don't fit, it returns `DivergingEpoch`: truncate your log and fetch again. If it returns `SnapshotId`, get that snapshot with FetchSnapshot."], ["Node 2", "node 3"]),
    excerpt("leader-change", "“This record starts my epoch.”", firstFetch.response, ["highWatermark", "baseOffset", "partitionLeaderEpoch", "key.type", "value.leaderId", "grantingVoters[0].voterId", "grantingVoters[1].voterId"], ["A new leader first writes a LeaderChange control record. This one says that nodes 2 and 3 voted for node 3. Write it as v0, because Kafka can't read v1.", "The high watermark is -1, or unknown. A leader commits nothing until a majority has a record of its own epoch."], ["Node 2", "node 3"]),
    excerpt("committed", "“It's committed.”", secondFetch.response, ["highWatermark", "currentLeader.leaderId", "currentLeader.leaderEpoch"], ["Node 2 has flushed the record to disk, and fetched from offset 16. Two of three voters have the record now, so the high watermark is 16."], ["Node 2", "node 3"]),

    chapter("refusal", "Refuse latecomers", "This election had no second candidate. So a script asked for node 2's vote in the name of node 1."),
    excerpt("rival", "“Vote for me instead.”", rivalVote.request, ["replicaEpoch", "replicaId", "lastOffsetEpoch", "lastOffset", "preVote"], ["The epoch and the log are the same as in node 3's request."], ["Script", "node 2"]),
    excerpt("refused", "“No, node 3 leads.”", rivalVote.response, RESULT, ["There's no error, and no reason. The candidate learns who leads its epoch, and follows that node."], ["Script", "node 2"]),
    excerpt("fenced", "“Your epoch is over.”", staleResignation.response, ["[0].errorCode", "leaderId", "leaderEpoch"], ["Then the real node 1 restarts. A leader never resumes its epoch after a restart, so it resigns from epoch 1, without naming successors.", "Error code 74 is FENCED_LEADER_EPOCH. Node 1 moves to epoch 2, and fetches from node 3."], ["Node 1", "node 2"]),

    chapter("resign", "Resign", "A leader that shuts down tells the voters, so they needn't wait for their fetch timeout. It also resigns if it hears from no majority, counting itself, for 1.5 times that timeout."),
    talk("end", "“I resign. Node 1 goes first.”", resignation.request, [
      [6, "Size and header", "", "API key 54, version 1, correlation ID 166."],
      [1, "Cluster ID", "", "As in Vote."],
      [4, "Topic and partition", "", "The metadata log."],
      [2, "Leader", "3, epoch 2", "The sender, and the epoch that it gives up."],
      [1, "Preferred candidates", "2", "The other voters. The one that has fetched the most comes first."],
      [3, "First candidate", "1", "Node ID and directory ID. This voter asks for pre-votes at once."],
      [3, "Second candidate", "2", "Later ones wait, so that they don't split the vote. With the default settings, this one waits for 500 ms."],
      [2, "Tagged fields", "0", "End of the partition and the topic."],
      [1, "Leader's listeners", "none", "Kafka leaves this list empty."],
      [1, "Tagged fields", "0", "End of the request."],
    ]),
    excerpt("successor", "“I would vote for you.”", successorPreVote.response, RESULT, ["Node 3 keeps responding after it resigns. Node 1 needs its pre-vote, because node 2 is still a follower and refuses.", "Node 1 announced epoch 3 about 0.3 seconds after the resignation. After the crash, the quorum had no leader for about 3 seconds."], ["Node 1", "node 3"]),
  ],
};
