import type { PayloadSchemas } from "../../../core/payload/index.ts";
import { counted, delay, grouped } from "../../../core/text/index.ts";
import { type Blindspot, formatMicroseconds, formatTime } from "../../../traffic/analysis/index.ts";
import { type Exchange, followerIdOf, type TrafficEvent } from "../../../traffic/dissect/index.ts";
import type { RecordFinder, RecordStory, StoryStep } from "../../../troubleshoot/story/index.ts";
import { fill } from "../../io/fill.ts";
import type { OutputBuffer } from "../../io/output-buffer.ts";
import { writeContent } from "../../io/record-json.ts";
import { BAD_INPUT } from "../../io/report.ts";
import { oneLine, style } from "../../io/style.ts";
import type { Terminal } from "../../io/terminal.ts";
import { UNDECODED_NOTE } from "../payloads/payload-options.ts";
import { recordText } from "../payloads/record-text.ts";
import type { CaptureOutput } from "./capture-output.ts";

/** The width of the time, the delay and the exchange before a step. */
const STEP_INDENT = 33;

/** Tells what became of the records that a search finds. */
export class StoryOutput implements CaptureOutput {
  readonly needsBytes = true;
  /** Followers fetch internal topics that no client ever names. */
  readonly needsNames = (exchange: Exchange): boolean => followerIdOf(exchange) < 0;
  readonly #terminal: Terminal;
  readonly #finder: RecordFinder;
  readonly #schemas: PayloadSchemas;
  readonly #isJson: boolean;

  constructor(terminal: Terminal, finder: RecordFinder, schemas: PayloadSchemas, isJson = false) {
    this.#terminal = terminal;
    this.#finder = finder;
    this.#schemas = schemas;
    this.#isJson = isJson;
  }

  observe(event: TrafficEvent): void {
    this.#finder.add(event);
  }

  add(): void {}

  end(notRead: readonly Blindspot[]): void {
    const terminal = this.#terminal;
    const { isFull, unreadCount, hasUndecoded, unsearched, metadataGaps } = this.#finder;
    const { place, reasons, span } = unsearched;
    const stories = this.#finder.stories();
    const out = terminal.buffered();
    const isWhole =
      unreadCount === 0 &&
      !notRead.some(({ isFault, mayHideClient, kind }) => isFault || mayHideClient || kind === "stand-ins");
    const isComplete = isWhole && !isFull && !hasUndecoded && reasons.length === 0 && metadataGaps.length === 0;
    if (this.#isJson) writeJson(out, stories, this.#schemas, isComplete);
    else for (const [i, story] of stories.entries()) out.text((i > 0 ? "\n" : "") + this.#textOf(story));
    out.flush();
    const readable = place && stories.length === 0 ? " that could be read" : " in the traffic that could be read";
    const result = isFull
      ? `Showing only the first ${grouped(stories.length)} matches. Add --topic or --since, or list all with --records.`
      : `${foundText(stories.length, place)}${isWhole ? "" : readable}.`;
    terminal.note([result, ...reasons, ...(stories.length === 0 && span ? [span] : [])].map(oneLine).join(" "));
    for (const gap of metadataGaps) terminal.note(gap);
    if (hasUndecoded) terminal.note(UNDECODED_NOTE);
    if (unreadCount > 0) terminal.note(`Couldn't search ${counted(unreadCount, "truncated or damaged message")}.`);
    // Other unread messages are faults of the capture already, or its normal edges.
    if (this.#finder.hasUnreadBatch) terminal.exitCode = BAD_INPUT;
  }

  #textOf(story: RecordStory): string {
    const { topic, partition, verdict, steps, time } = story;
    const columns = this.#terminal.columns || Number.POSITIVE_INFINITY;
    const title = fill([style("bold", `${oneLine(topic)}-${partition}:`), ...oneLine(verdict).split(" ")], columns, 2);
    const content = recordText(story, this.#schemas, "  ", this.#terminal.columns);
    return `${title}\n${content}\n${steps.map((step) => stepText(step, time, columns)).join("")}`;
  }
}

function foundText(count: number, place: string | undefined): string {
  if (count === 0) return place ? `Not in the traffic of ${place}` : "No record matches";
  return `${count === 1 ? "1 record matches" : `${grouped(count)} records match`}${place ? ` on ${place}` : ""}`;
}

function stepText({ time, exchange, tone, text }: StoryStep, start: number, columns: number): string {
  const clock = time ? formatTime(time / 1000).slice(11) : "";
  const after = time && time !== start ? `${time < start ? "-" : "+"}${delay(Math.abs(time - start) / 1000)}` : "";
  const cells = `  ${clock.padEnd(12)} ${after.padStart(9)} ${(exchange === undefined ? "" : `#${exchange}`).padStart(7)}`;
  const paint = (word: string): string => (tone === "ok" ? word : style(tone === "problem" ? "red" : "yellow", word));
  return `${fill([style("gray", cells), ...oneLine(text).split(" ").map(paint)], columns, STEP_INDENT)}\n`;
}

function writeJson(
  out: OutputBuffer,
  stories: readonly RecordStory[],
  schemas: PayloadSchemas,
  isComplete: boolean,
): void {
  out.ascii(`{"isComplete":${isComplete},"records":[`);
  for (const [i, story] of stories.entries()) {
    const { topic, partition, offsets, timestamp, verdict } = story;
    const steps = story.steps.map(({ time, kind, exchange, offset, clientId, group, text }) => ({
      time: time ? formatMicroseconds(time) : null,
      kind,
      exchange: exchange ?? null,
      offset: offset ?? null,
      clientId: clientId ?? null,
      group: group ?? null,
      text,
    }));
    out.text(
      `${i > 0 ? "," : ""}\n${JSON.stringify({ topic, partition, offsets, timestamp, verdict, steps }).slice(0, -1)}`,
    );
    writeContent(out, story, schemas);
    out.ascii("}");
  }
  out.ascii("\n]}\n");
}
