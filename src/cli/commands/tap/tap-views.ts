import { defaultCatalog } from "../../../core/catalog/index.ts";
import { loadCodecs } from "../../../core/compression/index.ts";
import type { TopicNames } from "../../../traffic/dissect/index.ts";
import { Ledger } from "../../../troubleshoot/ledger/index.ts";
import { RecentExchanges } from "../../../troubleshoot/tap/index.ts";
import { TapWatch } from "../../../troubleshoot/verdict/index.ts";
import type { QueuedOutput } from "../../io/queued-output.ts";
import type { Terminal } from "../../io/terminal.ts";
import { usage } from "../arguments.ts";
import { findingText } from "../diagnose/diagnose-text.ts";
import type { Payloads } from "../payloads/payload-options.ts";
import { FindingView } from "./finding-view.ts";
import { printedRows } from "./printed-rows.ts";
import type { TapFlags } from "./tap-flags.ts";
import type { TapView } from "./tap-view.ts";

/** The parts of the command that get the traffic. Each costs time, so it only exists if a flag needs it. */
export interface Views {
  /** In the order in which they get an event. You can add more. */
  all: TapView[];
  /** Whether a view reads the bytes of a request when its response comes. */
  needsFrames: boolean;
  watch: TapWatch | undefined;
  recent: RecentExchanges | undefined;
  findings: FindingView | undefined;
}

/** Where the views write, and what they need to read records. */
export interface ViewContext {
  terminal: Terminal;
  stdout: QueuedOutput;
  names: TopicNames;
  payloads: Payloads;
}

/** @param hasVerdict whether the tap ends with a verdict. It has the findings, so they aren't printed before. */
export async function viewsOf(context: ViewContext, flags: TapFlags, hasVerdict: boolean): Promise<Views> {
  const { terminal, stdout, names, payloads } = context;
  const hasUi = flags.ui !== undefined;
  const readsRecords = flags.records || hasUi || (flags.key ?? flags.contains) !== undefined;
  if (!readsRecords && payloads.named) throw usage("tap", "schemas for records need --records or --ui");
  const isServed = hasUi || flags.control !== undefined;
  const printsFindings = !flags.quiet && !hasVerdict;
  const rows = flags.quiet ? undefined : printedRows(terminal, stdout, names, payloads, flags);
  const watch =
    hasVerdict || isServed ? new TapWatch(names, isServed || (flags.report ?? flags.junit) !== undefined) : undefined;
  const recent = isServed ? new RecentExchanges(names) : undefined;
  const ledger = watch?.ledger ?? (printsFindings ? new Ledger(defaultCatalog(), names) : undefined);
  const findings =
    ledger && (printsFindings || hasUi)
      ? new FindingView(ledger, (finding) => {
          if (!printsFindings) return;
          rows?.flush();
          terminal.note(`\n${findingText(finding)}\n`);
        })
      : undefined;
  // The ledger reads compressed batches too.
  if (ledger || readsRecords) await loadCodecs();
  const keeper: TapView | undefined = watch ?? (ledger && { add: (event) => ledger.add(event) });
  const all = [rows, keeper, recent, findings].filter((view) => view !== undefined);
  const needsFrames = Boolean(flags.ndjson || flags.records || flags.offset) || flags.write !== undefined;
  return { all, needsFrames, watch, recent, findings };
}
