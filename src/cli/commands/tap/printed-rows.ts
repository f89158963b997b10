import { defaultCatalog } from "../../../core/catalog/index.ts";
import { matcherOf, placesOf, recordMatcher } from "../../../traffic/analysis/index.ts";
import type { Exchange, TopicNames } from "../../../traffic/dissect/index.ts";
import { carrierMatcher, MetadataView } from "../../../troubleshoot/story/index.ts";
import type { QueuedOutput } from "../../io/queued-output.ts";
import type { Terminal } from "../../io/terminal.ts";
import { NdjsonOutput } from "../capture/capture-ndjson.ts";
import type { CaptureOutput, OnDamage } from "../capture/capture-output.ts";
import { RecordsOutput } from "../capture/capture-records.ts";
import { rowsOutput } from "../capture/capture-rows.ts";
import type { Payloads } from "../payloads/payload-options.ts";
import { RowView } from "./row-view.ts";
import type { TapFlags } from "./tap-flags.ts";
import { WaitingRows } from "./waiting-rows.ts";

/** Returns the view that prints a row for each exchange or record. */
export function printedRows(
  terminal: Terminal,
  stdout: QueuedOutput,
  names: TopicNames,
  payloads: Payloads,
  flags: TapFlags,
): RowView {
  const isWanted = matcherOf(flags, defaultCatalog(), (exchange: Exchange) =>
    placesOf(defaultCatalog(), names, exchange),
  );
  return new RowView(terminal, stdout, outputOf(terminal, names, payloads, flags), isWanted);
}

function outputOf(
  terminal: Terminal,
  names: TopicNames,
  { schemas, named, registry }: Payloads,
  flags: TapFlags,
): CaptureOutput {
  const { ndjson, records, describe, showSecrets } = flags;
  if (!ndjson && !records) return rowsOutput(terminal, names, describe);
  const catalog = defaultCatalog();
  const onDamage = damageWarning(terminal);
  const metadata = new MetadataView(catalog, showSecrets);
  const matches = recordMatcher(flags, named);
  const output: CaptureOutput = ndjson
    ? new NdjsonOutput(
        terminal.buffered(),
        catalog,
        { showSecrets, records: records ? { schemas, show: metadata.show, isWanted: matches } : undefined },
        onDamage,
      )
    : new RecordsOutput(terminal, { catalog, names, schemas, onDamage, filter: flags, metadata, matches });
  const isWanted = ndjson && matches ? carrierMatcher(catalog, names, metadata, matches) : undefined;
  const searched: CaptureOutput = {
    // A search may need the schemas of an exchange, so it comes after the wait for those.
    add: (exchange) => void (isWanted?.(exchange) !== false && output.add(exchange)),
    flush: () => output.flush?.(),
    async end(notRead) {
      await output.end(notRead);
      for (const gap of metadata.describeGaps(flags)) terminal.note(gap);
    },
  };
  return (records || matches) && registry ? new WaitingRows(searched, names, registry) : searched;
}

/** A consumer fetches a damaged batch again and again, so only the first one gets a line. */
function damageWarning(terminal: Terminal): OnDamage {
  let hasWarned = false;
  return ({ number }, reason) => {
    if (!hasWarned) terminal.warn(`some records of exchange ${number} can't be read: ${reason}`);
    hasWarned = true;
  };
}
