import { defaultCatalog } from "../../../core/catalog/index.ts";
import { matcherOf } from "../../../traffic/analysis/index.ts";
import type { TopicNames } from "../../../traffic/dissect/index.ts";
import type { QueuedOutput } from "../../io/queued-output.ts";
import type { Terminal } from "../../io/terminal.ts";
import { NdjsonOutput } from "../capture/capture-ndjson.ts";
import { TableOutput } from "../capture/capture-table.ts";
import { findingText } from "../diagnose/diagnose-text.ts";
import { FindingView } from "./finding-view.ts";
import { RowView } from "./row-view.ts";
import type { TapFlags } from "./tap-flags.ts";

/** Returns the views that print rows and findings. `--quiet` has no rows, and prints no findings. */
export function printedViews(
  terminal: Terminal,
  stdout: QueuedOutput,
  names: TopicNames,
  flags: TapFlags,
): { rows: RowView | undefined; findings: FindingView | undefined } {
  if (flags.quiet)
    return { rows: undefined, findings: flags.ui === undefined ? undefined : new FindingView(names, () => {}) };
  const catalog = defaultCatalog();
  const isWanted = matcherOf(flags, catalog);
  // Only records can't be written, and the tap prints none.
  const output = flags.ndjson ? new NdjsonOutput(terminal, catalog, flags, () => {}) : new TableOutput(terminal);
  const rows = new RowView(terminal, stdout, output, isWanted);
  const findings = new FindingView(names, (finding) => {
    rows.flush();
    terminal.note(`\n${findingText(finding)}\n`);
  });
  return { rows, findings };
}
