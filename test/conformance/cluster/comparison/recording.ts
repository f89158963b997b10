import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** The summaries of a cluster's responses, by trial ID. */
export type Answers = Map<string, string[]>;

/** A line without indentation has the first word of the IDs below it. */
const FILE = join(import.meta.dirname, "kafka-4.4.txt");

/** Reads what three nodes of Kafka 4.4 have responded. */
export function readRecording(): Answers {
  const answers: Answers = new Map();
  let heading = "";
  for (const line of readFileSync(FILE, "utf8").trimEnd().split(/\r?\n/)) {
    const [name, summaries] = line.split(": ");
    if (summaries) answers.set(heading + name, summaries.split(","));
    else heading = line;
  }
  return answers;
}

/** Replaces the recording. */
export function writeRecording(answers: Answers): void {
  const lines = [...Map.groupBy(answers, ([id]) => id.split(" ")[0]!)].flatMap(([heading, trials]) => [
    heading,
    ...trials.map(([id, summaries]) => `${id.slice(heading.length)}: ${summaries.join()}`),
  ]);
  writeFileSync(FILE, `${lines.join("\n")}\n`);
}
