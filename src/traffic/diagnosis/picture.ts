import type { PartitionReader } from "./model/consumers.ts";
import type { ClientFailure } from "./model/failures.ts";
import type { Occurrences } from "./model/occurrences.ts";
import type { Partition } from "./model/partitions.ts";
import type { Point } from "./model/series.ts";

/** The data of a chart over time. */
export interface Picture {
  title: string;
  /** What the values are. A generation of -1 means that the member is out of its group. */
  unit: "offset" | "ms" | "count" | "generation";
  lines: PictureLine[];
  /** The entry of the messages that the values come from. */
  partition?: Pick<Partition, "topic" | "topicId" | "index">;
  /** The error that the points count. */
  errorCode?: number;
}

/** One value over time. */
export interface PictureLine {
  label: string;
  points: Point[];
  /** The keys of the fields that can have the value in a point's exchange, the likeliest first. */
  fields: string[];
}

const MAX_LINES = 8;

/** How often something has happened so far. */
export function countPicture(title: string, label: string, { series }: Occurrences, field?: string): Picture {
  return { title, unit: "count", lines: [{ label, points: series.points, fields: field ? [field] : [] }] };
}

/** How many errors each client has had so far. */
export function failurePicture(failures: readonly ClientFailure[]): Picture {
  const lines = failures.slice(0, MAX_LINES).map(({ client, api, partition, responses }) => ({
    label: `${client.name}: ${api}${partition === undefined ? "" : `, partition ${partition}`}`,
    points: responses.series.points,
    fields: ["errorCode"],
  }));
  return { title: `Responses with ${failures[0]!.name}`, unit: "count", lines, errorCode: failures[0]!.code };
}

/** The end of a partition, and where a consumer is in it. */
export function offsetPicture({ partition, fetched, committed }: PartitionReader): Picture {
  const lines = [
    { label: "End", points: partition.end.points, fields: ["highWatermark", "baseOffset"] },
    { label: "Last stable", points: partition.stable?.points ?? [], fields: ["lastStableOffset"] },
    { label: "Fetched", points: fetched.points, fields: ["fetchOffset"] },
    { label: "Committed", points: committed.points, fields: ["committedOffset"] },
  ];
  return partitionPicture(partition, lines);
}

/** Offsets in a partition. Lines without points are left out. */
export function partitionPicture({ name, topic, topicId, index }: Partition, lines: readonly PictureLine[]): Picture {
  return {
    title: `Offsets of ${name}`,
    unit: "offset",
    lines: lines.filter(({ points }) => points.length > 0),
    partition: { topic, topicId, index },
  };
}
