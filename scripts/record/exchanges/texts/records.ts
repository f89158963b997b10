import { claim, type Fields } from "../fields.ts";
import {
  describeRecords,
  listOffsets,
  namePartitions,
  nameTopic,
  UNKNOWN_TOPIC,
  type Wordings,
  WRONG_LEADER,
} from "./phrases.ts";

const FILLER = "Kafka converted them to this older format, and filled the space that it saved with a truncated batch";

/** A broker that converts two records to an older format fills the space that this saves with a truncated batch at offset -1. */
function hasFiller(response: Fields): boolean {
  const records = Buffer.from(response.only<Uint8Array>("records"));
  const skipEntry = (start: number): number => start + 12 + records.readInt32BE(start + 8);
  return records[16] !== 2 && records[skipEntry(skipEntry(0))] === 0xff;
}

/** The texts for finding, writing and reading records. */
export const RECORDS: Wordings = {
  Produce: {
    ask: (scene) => {
      const waits = scene.request.is("acks", -1, "waits for all in-sync replicas");
      return `The producer sends ${describeRecords(scene.request)} to ${namePartitions(scene)}, and ${waits}`;
    },
    success: ({ response }) => `The leader stores them, starting at offset ${response.known("baseOffset")}`,
    refusals: {
      NOT_LEADER_OR_FOLLOWER: ({ response, version }) => {
        const hint = version >= 10 ? ` (a tagged field names broker ${response.known("currentLeader.leaderId")})` : "";
        return `This broker isn't the leader${hint}`;
      },
    },
  },
  Fetch: {
    ask: (scene) => {
      const consumer = claim(Math.max(...scene.request.all<number>("replicaId")) < 0, "The consumer");
      return `${consumer} reads ${namePartitions(scene)} from offset ${scene.request.known("fetchOffset")}`;
    },
    success: ({ request, response }) => {
      const records = claim(
        listOffsets(response)[0] === request.only<bigint>("fetchOffset"),
        describeRecords(response),
      );
      const result = `It gets ${records}, and learns that the high watermark is ${response.known("highWatermark")}`;
      return hasFiller(response) ? `${result}. ${FILLER}` : result;
    },
    refusals: { OFFSET_OUT_OF_RANGE: "That offset is outside the log" },
  },
  ListOffsets: {
    ask: (scene) => {
      const startsOrEnds =
        scene.request.only<bigint>("timestamp") === -2n ? "starts" : scene.request.is("timestamp", -1n, "ends");
      return `The client asks where ${namePartitions(scene)} ${startsOrEnds}`;
    },
    success: ({ response }) => `The leader returns offset ${response.known("offset|oldStyleOffsets")}`,
    refusals: WRONG_LEADER,
  },
  Metadata: {
    ask: (scene) => `The client asks for ${nameTopic(scene)}`,
    success: ({ response }) => {
      const leaders = claim(!response.all("leaderId").includes(-1), "the leaders");
      const partitions = response.list("partition", "partitionIndex");
      return `It learns the addresses of ${response.count("broker", "brokers")}, and ${leaders} of ${partitions}`;
    },
    refusals: {
      UNKNOWN_TOPIC_OR_PARTITION: ({ version }) =>
        `${UNKNOWN_TOPIC.UNKNOWN_TOPIC_OR_PARTITION}${version < 4 ? " and has `auto.create.topics.enable=false`" : ""}`,
    },
  },
  DescribeTopicPartitions: {
    ask: (scene) => `The client asks for the partitions of ${nameTopic(scene)}`,
    success: ({ response }) => {
      const noCursor = claim(!response.has("nextCursor"), "no cursor, because the list is complete");
      return `It gets ${response.list("partition", "partitionIndex")}, and ${noCursor}`;
    },
  },
  OffsetForLeaderEpoch: {
    ask: (scene) =>
      `The client asks where leader epoch ${scene.request.known("leaderEpoch")} ends in ${namePartitions(scene)}`,
    success: ({ response }) => `The leader returns offset ${response.known("endOffset")}`,
  },
  DeleteRecords: {
    ask: (scene) =>
      `The client deletes the records before offset ${scene.request.known("offset")} in ${namePartitions(scene)}`,
    success: ({ response }) => `The log now starts at offset ${response.known("lowWatermark")}`,
  },
};
