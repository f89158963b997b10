import type { FaultRun, NodeEvent } from "../../../../conformance/broker/index.ts";
import { delay } from "../../../../core/text/index.ts";
import { style } from "../../../io/style.ts";

const WIDTH = 60;
const LABEL_WIDTH = 9;
const UP = "─";
/** How a node looks from an event on. */
const MARKS: Record<NodeEvent["action"], string> = {
  killed: "·",
  exited: "·",
  paused: "░",
  resumed: UP,
  started: UP,
  led: UP,
};

/**
 * Draws the nodes of one fault over time, and below them when clients were told what is now missing.
 * It ends soon after the last event, because the rest of a fault is kwire's waiting.
 */
export function drawTimeline(
  { events, startTime }: Pick<FaultRun, "events" | "startTime">,
  nodeCount: number,
  label: string,
  times: readonly number[],
): string[] {
  const lastTime = [...events.map(({ time }) => time), ...times].reduce((a, b) => Math.max(a, b), startTime);
  const spanMs = 1.05 * (lastTime - startTime) + 1;
  const findColumn = (time: number): number => Math.max(0, Math.floor((WIDTH * (time - startTime)) / spanMs));
  const nodeLines = Array.from({ length: nodeCount }, (_, index) => {
    const cells = Array<string>(WIDTH).fill(UP);
    let firstFree = 0;
    for (const { action, time } of events.filter(({ nodes }) => nodes.includes(index + 1))) {
      // A short pause still gets a column.
      const column = Math.max(findColumn(time), firstFree);
      cells.fill(MARKS[action], column);
      firstFree = column + 1;
    }
    return `node ${index + 1}`.padEnd(LABEL_WIDTH) + cells.join("");
  });
  const columns = new Set(times.map(findColumn));
  const marks = Array.from({ length: WIDTH }, (_, column) => (columns.has(column) ? "x" : " "));
  const axis = `0 s${delay(spanMs).padStart(WIDTH - 3)}`;
  const legend = `${UP} up   ${MARKS.paused} paused   ${MARKS.killed} down`;
  return [
    ...nodeLines,
    label.padEnd(LABEL_WIDTH) + style("red", marks.join("").trimEnd()),
    ...[axis, legend].map((line) => " ".repeat(LABEL_WIDTH) + style("gray", line)),
  ];
}
