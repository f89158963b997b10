import type { CheckFailure, CheckResult } from "../../../../conformance/broker/index.ts";
import { oneLine, style } from "../../../io/style.ts";
import { widest } from "../../../io/table.ts";
import { formatBytesAround } from "../bytes-around.ts";

const ROWS_AROUND = 4;

/** Says what was sent, and which rule is broken. */
export function ruleLine({ sent, rule }: CheckFailure): string {
  return `Sent ${sent}. ${rule.text}`;
}

/** Says in one line where a check failed, and why. */
export function failureLine({ api, version, reason, failure }: CheckResult): string {
  const { byteOffset, field } = failure!;
  const place = [api && `${api} v${version}`, byteOffset !== undefined && `byte 0x${byteOffset.toString(16)}`, field];
  return oneLine([place.filter(Boolean).join(", "), reason].filter(Boolean).join(": "));
}

/** Returns the lines that show a failure: its bytes, and Kafka's response next to the broker's. */
export function failureDetails(failure: CheckFailure, width: number): string[] {
  return [...bytesAround(failure), ...sideBySide(failure, width)];
}

function bytesAround({ response, byteOffset }: CheckFailure): string[] {
  if (!response || byteOffset === undefined) return [];
  return [formatBytesAround(response, byteOffset)];
}

function sideBySide({ kafka, rows, row, fault }: CheckFailure, width: number): string[] {
  // The values of a response to another request mean nothing.
  if (!kafka || fault === "order") return [];
  const keys = [...new Set([...Object.keys(kafka.rows), ...Object.keys(rows)])];
  const first = Math.max(0, keys.indexOf(row!) - ROWS_AROUND);
  const shown = keys.slice(first, first + 2 * ROWS_AROUND + 1);
  const valueWidth = Math.max(12, Math.floor(width * 0.35));
  const cell = (text = "-"): string => {
    const line = oneLine(text);
    return line.length > valueWidth ? `${line.slice(0, valueWidth - 1)}…` : line;
  };
  const lines = [
    ["", `Kafka ${kafka.release}`, "yours"],
    ...shown.map((key) => [key, cell(kafka.rows[key]), cell(rows[key])]),
  ];
  const [keyWidth = 0, left = 0, right = 0] = [0, 1, 2].map((i) => widest(lines.map((line) => line[i]!)));
  const room = Math.max(12, Math.min(keyWidth, width - left - right - 6));
  return lines.map(([key = "", theirs = "", ours], i) => {
    const isIt = i > 0 && key === row;
    const name = key.length > room ? `…${key.slice(1 - room)}` : key;
    const text = `${isIt ? ">" : " "} ${name.padEnd(room)}  ${theirs.padEnd(left)}  ${ours}`;
    return isIt ? style("red", text) : i === 0 ? style("bold", text) : text;
  });
}
