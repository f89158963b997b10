/** A folder with a pom.xml. Each has its own class path, and so its own release of the Java client. */
export type Project = "kafka" | "flink" | "spring";

/** One use of a real application. */
export interface Run {
  name: string;
  project: Project;
  /** The Java class and its static method, which throws if the application fails. */
  method: string;
  /** kwire's checks weren't derived from this application. It only runs if you name it. */
  isHeldOut?: boolean;
}

const RUNS: readonly Run[] = [
  { name: "tools-topics", project: "kafka", method: "ToolRuns.topics" },
  { name: "tools-configs", project: "kafka", method: "ToolRuns.configs" },
  { name: "tools-groups", project: "kafka", method: "ToolRuns.groups" },
  { name: "tools-offsets", project: "kafka", method: "ToolRuns.offsets" },
  { name: "streams-count", project: "kafka", method: "StreamsRuns.count" },
  { name: "streams-windows", project: "kafka", method: "StreamsRuns.windows" },
  { name: "streams-exactly-once", project: "kafka", method: "StreamsRuns.exactlyOnce" },
  { name: "streams-second-instance", project: "kafka", method: "StreamsRuns.secondInstance" },
  { name: "connect-source-sink", project: "kafka", method: "ConnectRuns.sourceAndSink" },
  { name: "connect-exactly-once", project: "kafka", method: "ConnectRuns.exactlyOnce" },
  { name: "flink-recovery", project: "flink", method: "FlinkRuns.recovery" },
  { name: "flink-timestamp", project: "flink", method: "FlinkRuns.timestamp" },
  { name: "spring", project: "spring", method: "SpringRuns.orders", isHeldOut: true },
];

/** Returns the runs with these names or first words. The default is all that aren't held out. */
export function selectRuns(names: readonly string[] | undefined): Run[] {
  if (!names) return RUNS.filter(({ isHeldOut }) => !isHeldOut);
  const matches = (run: Run, name: string): boolean => `${run.name}-`.startsWith(`${name}-`);
  const unknown = names.find((name) => !RUNS.some((run) => matches(run, name)));
  if (unknown !== undefined)
    throw new Error(`--only: expected one of ${RUNS.map(({ name }) => name).join(", ")}, got "${unknown}"`);
  return RUNS.filter((run) => names.some((name) => matches(run, name)));
}
