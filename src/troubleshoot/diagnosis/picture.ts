import type { ClientFailure, Occurrences, Partition, PartitionReading, Point, Sample } from "../ledger/index.ts";

/** The data of a chart over time. */
export interface Picture {
  title: string;
  /** What the values are. A generation of -1 means that the member is out of its group. */
  unit: "offset" | "record" | "member" | "ms" | "count" | "generation";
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
  /** A commit holds until the next one, or until the traffic ends. Between it and the end of its partition lies the lag. */
  role?: "end" | "commit";
}

const MAX_LINES = 8;

/** For a finding about a state, which has nothing to draw. */
export const NO_PICTURE: Picture = { title: "", unit: "count", lines: [] };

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

/** Times in milliseconds, with a line for each label. */
export function timePicture(
  title: string,
  lines: readonly (readonly [label: string, times: Sample])[],
  field?: string,
): Picture {
  const shown = lines.filter(([, { points }]) => points.length > 0).slice(0, MAX_LINES);
  return {
    title,
    unit: "ms",
    lines: shown.map(([label, { outline }]) => ({ label, points: outline, fields: field ? [field] : [] })),
  };
}

/** The end of a partition, and where a group is in it. */
export function offsetPicture({ partition, named, readers, commit }: PartitionReading): Picture {
  const fetched = readers.flatMap((reader) => reader.fetched.outline).sort(([a], [b]) => a - b);
  const lines = [
    endLine(partition),
    { label: "Last stable", points: partition.stable?.outline ?? [], fields: ["lastStableOffset"] },
    { label: "Fetched", points: fetched, fields: ["fetchOffset"] },
    { label: "Committed", points: commit?.offsets.outline ?? [], fields: ["committedOffset"], role: "commit" as const },
  ];
  return { ...partitionPicture(partition, lines), title: `Offsets of ${named.name}` };
}

/** The end of a partition over time. */
export function endLine({ end }: Partition, label = "End"): PictureLine {
  return { label, points: end.outline, fields: ["highWatermark", "baseOffset"], role: "end" };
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
