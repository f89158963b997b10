import type { CaptureCounts } from "../capture/index.ts";
import { API_KEYS } from "../catalog/index.ts";
import type { ByteCounts, Exchange, Loss } from "../dissect/index.ts";
import { counted } from "../render/index.ts";
import type { OnDamage } from "./capture-output.ts";
import { formatMicroseconds } from "./format-time.ts";
import { BAD_INPUT } from "./report.ts";
import type { Terminal } from "./terminal.ts";

/** Further damaged messages are only counted. */
const MAX_LISTED = 5;

/** Says at the end where the bytes of a capture went and what couldn't be read, so that nothing is lost silently. */
export class CaptureReport {
  #exchanges = 0;
  #hasMatch = false;
  #expectsResponse = false;
  #hasResponse = false;
  #damaged = 0;
  readonly #listed: string[] = [];

  add(exchange: Exchange, isMatch: boolean): void {
    const { sent, received, request } = exchange;
    this.#exchanges++;
    this.#hasMatch ||= isMatch;
    this.#expectsResponse ||= exchange.hasResponse;
    this.#hasResponse ||= received !== undefined;
    // Clients may try any version of ApiVersions, and the response can still be read.
    if (sent.isUnknown && request.apiKey !== API_KEYS.ApiVersions) this.addDamage(exchange, "unknown API or version");
    if (sent.isMalformed) this.addDamage(exchange, "malformed request");
    if (sent.isTruncated) this.addDamage(exchange, "truncated request");
    if (received?.isMalformed) this.addDamage(exchange, "malformed response");
    if (received?.isTruncated) this.addDamage(exchange, "truncated response");
  }

  readonly addDamage: OnDamage = ({ number }, reason) => {
    if (++this.#damaged <= MAX_LISTED) this.#listed.push(`  exchange ${number}: ${reason}`);
  };

  /** Prints the report, and sets the exit code if something couldn't be read. */
  print(terminal: Terminal, capture: CaptureCounts, bytes: ByteCounts): void {
    const faults = lossLines(bytes);
    if (this.#damaged > 0) {
      faults.push(`${counted(this.#damaged, "message")} couldn't be read completely. Use --tree NUMBER to see why:`);
      faults.push(this.#listed.join("\n"));
    }
    if (this.#damaged > MAX_LISTED) faults.push(`  and ${this.#damaged - MAX_LISTED} more`);
    for (const link of capture.unknownLinks) faults.push(`Packets of link type ${link} can't be read.`);
    if (this.#exchanges > 0 && !this.#hasMatch) terminal.note("No exchange matches the filters.");
    if (this.#expectsResponse && !this.#hasResponse)
      terminal.note("No request has a response. Check that your capture filter includes both directions.");
    terminal.note([this.#sum(capture, bytes), ...faults].join("\n"));
    if (faults.length > 0) terminal.exitCode = BAD_INPUT;
  }

  #sum({ packets, otherPackets }: CaptureCounts, { frames, unread, foreign, total }: ByteCounts): string {
    const parts = [`${grouped(frames)} in Kafka messages`, `${grouped(unread)} not read`];
    for (const [what, count] of foreign) parts.push(`${grouped(count)} in ${what}`);
    const others = otherPackets > 0 ? ` (${otherPackets} without a TCP segment)` : "";
    const found = `${counted(this.#exchanges, "exchange")} in ${counted(packets, "packet")}${others}`;
    return `${found}. TCP data: ${grouped(total)} bytes = ${parts.join(" + ")}.`;
  }
}

function lossLines({ losses, unread, missing }: ByteCounts): string[] {
  if (losses.length === 0) return [];
  const cause =
    missing > 0
      ? `The capture is missing ${grouped(missing)} bytes: packets were dropped or truncated.`
      : "Some bytes weren't read: they aren't Kafka, or their exchange began before the capture.";
  const lines = [cause, ...losses.map(lossLine)];
  const rest = losses.reduce((left, loss) => left - loss.unread - loss.missing, unread + missing);
  if (rest > 0) lines.push(`  and ${grouped(rest)} bytes in other connections`);
  return lines;
}

function lossLine({ from, to, time, unread, missing }: Loss): string {
  const amounts = [
    missing > 0 && `${grouped(missing)} bytes missing`,
    unread > 0 && `${grouped(unread)} bytes not read`,
  ];
  const since = Number.isNaN(time) ? "" : `, first at ${formatMicroseconds(time)}`;
  return `  ${from.text} > ${to.text}: ${amounts.filter(Boolean).join(", ")}${since}`;
}

/** `31,556`. The first call of `toLocaleString` takes longer than reading a small capture. */
function grouped(value: number): string {
  return value < 1000 ? String(value) : `${grouped(Math.floor(value / 1000))},${String(value % 1000).padStart(3, "0")}`;
}
