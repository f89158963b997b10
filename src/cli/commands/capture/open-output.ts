import type { Catalog } from "../../../core/catalog/index.ts";
import { loadCodecs } from "../../../core/compression/index.ts";
import type { RecordContent } from "../../../core/payload/index.ts";
import type { CommandFilter, RecordSearch } from "../../../traffic/analysis/index.ts";
import type { TopicNames } from "../../../traffic/dissect/index.ts";
import type { MetadataView } from "../../../troubleshoot/story/index.ts";
import type { Terminal } from "../../io/terminal.ts";
import type { CatalogFlags } from "../arguments.ts";
import type { PayloadFlags, Payloads } from "../payloads/payload-options.ts";
import type { CaptureOutput, OnDamage } from "./capture-output.ts";
import { rowsOutput } from "./capture-rows.ts";

/** The options of `kwire capture`. */
export interface CaptureCommandOptions extends CommandFilter, CatalogFlags, PayloadFlags, RecordSearch {
  describe?: boolean;
  summary?: boolean;
  tree?: number;
  ndjson?: boolean;
  json?: boolean;
  records?: boolean;
  showSecrets?: boolean;
  hideDetails?: boolean;
  parquet?: string;
  write?: string;
  upgradeTo?: string;
  keylog?: string;
}

/** What outputs need besides the options. */
interface OutputContext {
  terminal: Terminal;
  catalog: Catalog;
  names: TopicNames;
  payloads: Payloads;
  /** Set if the options show or search records. */
  metadata: MetadataView | undefined;
  /** The test of `--key` and `--contains`. */
  matches: ((record: RecordContent) => boolean) | undefined;
  onDamage: OnDamage;
}

/** Whether the output is the stories of records. With another output, a search only chooses exchanges. */
export function tellsStories(options: CaptureCommandOptions): boolean {
  const { key, contains, offset, records, describe, ndjson, summary, parquet, write, tree, upgradeTo } = options;
  const hasOtherOutput =
    records || describe || ndjson || summary || (parquet ?? write ?? tree ?? upgradeTo) !== undefined;
  return (key ?? contains ?? offset) !== undefined && !hasOtherOutput;
}

/** Whether the output is rows or records, which are printed as they are read. */
export function isListing(options: CaptureCommandOptions): boolean {
  const { summary, parquet, write, tree, upgradeTo } = options;
  return !summary && (parquet ?? write ?? tree ?? upgradeTo) === undefined && !tellsStories(options);
}

/**
 * Opens the output that the options choose, and loads only what that needs.
 * @param paths the files of the capture
 */
export async function openOutput(
  paths: readonly string[],
  options: CaptureCommandOptions,
  context: OutputContext,
): Promise<CaptureOutput> {
  const { terminal, catalog, names, payloads, metadata, matches, onDamage } = context;
  const { tree, ndjson, parquet, upgradeTo, summary, showSecrets } = options;
  const { schemas } = payloads;
  const records = options.records ? { schemas, show: metadata!.show, isWanted: matches } : undefined;
  const messages = { ...options, records };
  if (tree !== undefined) {
    const { TreeOutput } = await import("./capture-tree.ts");
    return new TreeOutput(terminal, catalog, tree, {
      schemas,
      showSecrets,
      records: options.records || !!payloads.named,
    });
  }
  if (ndjson) {
    const { NdjsonOutput } = await import("./capture-ndjson.ts");
    return new NdjsonOutput(terminal.buffered(), catalog, messages, onDamage);
  }
  if (parquet !== undefined) {
    const { ParquetOutput } = await import("./capture-parquet.ts");
    return new ParquetOutput(catalog, messages, onDamage, parquet, paths);
  }
  if (upgradeTo !== undefined) {
    const { UpgradeOutput } = await import("./capture-upgrade.ts");
    return new UpgradeOutput(terminal, upgradeTo, options);
  }
  if (options.write !== undefined) {
    const { WriteOutput } = await import("./capture-write.ts");
    await loadCodecs();
    return new WriteOutput(terminal, names, options.write, options);
  }
  if (summary) {
    const { SummaryOutput } = await import("./capture-summary.ts");
    await loadCodecs();
    return new SummaryOutput(terminal, catalog, names, options);
  }
  if (options.records) {
    const { RecordsOutput } = await import("./capture-records.ts");
    return new RecordsOutput(terminal, { ...context, schemas, metadata: metadata!, filter: options });
  }
  if (tellsStories(options)) {
    const [{ StoryOutput }, { RecordFinder }] = await Promise.all([
      import("./capture-stories.ts"),
      import("../../../troubleshoot/story/index.ts"),
    ]);
    const finder = new RecordFinder(catalog, names, options, { payloads: payloads.named, showSecrets });
    return new StoryOutput(terminal, finder, schemas, options.json);
  }
  return rowsOutput(terminal, names, options.describe);
}
