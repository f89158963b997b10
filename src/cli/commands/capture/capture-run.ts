import type { Catalog } from "../../../core/catalog/index.ts";
import { loadCodecs } from "../../../core/compression/index.ts";
import type { RecordContent } from "../../../core/payload/index.ts";
import { counted } from "../../../core/text/index.ts";
import type { CommandFilter, RecordSearch } from "../../../traffic/analysis/index.ts";
import {
  CoveredFiles,
  createBatchScreen,
  inFile,
  matcherOf,
  NearNames,
  placesOf,
  recordMatcher,
} from "../../../traffic/analysis/index.ts";
import { type Exchange, TopicNames } from "../../../traffic/dissect/index.ts";
import type { MetadataView } from "../../../troubleshoot/story/index.ts";
import { readChunks } from "../../io/read-chunks.ts";
import { readUntilQuiet } from "../../io/read-live.ts";
import { BAD_INPUT, report } from "../../io/report.ts";
import type { Terminal } from "../../io/terminal.ts";
import { openCatalog } from "../arguments.ts";
import { openPayloads, type Payloads, UNDECODED_NOTE } from "../payloads/payload-options.ts";
import { captureFile } from "./capture-input.ts";
import type { OnDamage } from "./capture-output.ts";
import { HeldRows } from "./held-rows.ts";
import { readKeyLog } from "./key-log-option.ts";
import { type CaptureCommandOptions, isListing, openOutput, tellsStories } from "./open-output.ts";

/** Passes the exchanges of captures through the filter to an output, then says what couldn't be read. */
export async function runCapture(
  terminal: Terminal,
  paths: readonly string[],
  options: CaptureCommandOptions,
): Promise<void> {
  const catalog = await openCatalog(terminal, options);
  const names = new TopicNames();
  const payloads = await openPayloads(terminal, "capture", options, names);
  const onDamage: OnDamage = (row, reason) => traffic.coverage.addDamage(row, reason);
  const showsRecords = (options.key ?? options.contains) !== undefined || options.records || tellsStories(options);
  const story = showsRecords ? await import("../../../troubleshoot/story/index.ts") : undefined;
  const metadata = story && new story.MetadataView(catalog, options.showSecrets);
  const search = metadata && (await searchOf(catalog, names, metadata, options, payloads, onDamage));
  if (options.records || options.parquet !== undefined || search || options.offset) await loadCodecs();
  const damage = story && new story.DamageCount();
  // The number of an exchange doesn't depend on the filters.
  const filter: CommandFilter = options.tree === undefined ? options : {};
  const isWanted = matcherOf(filter, catalog, (exchange: Exchange) => placesOf(catalog, names, exchange));
  const keylog = readKeyLog(options.keylog);
  const output = await openOutput(paths, options, {
    terminal,
    catalog,
    names,
    payloads,
    metadata,
    matches: search?.matches,
    onDamage,
  });
  // A story searches by itself, and needs the exchanges around a record too.
  const hasRecord = tellsStories(options) ? undefined : search?.isCarrier;
  const read = options.tree === undefined ? readChunks : readUntilQuiet(() => output.isDone === true);
  const files = paths.map((path) => captureFile(terminal, path, read));
  let hasMatch = false;
  let hasFound = false;
  const nearNames = new NearNames(options);
  const take = (exchange: Exchange): void => {
    if (!hasMatch) nearNames.add(exchange);
    if (!isWanted(exchange)) return;
    hasMatch = true;
    damage?.add(exchange);
    if (hasRecord?.(exchange) === false) return;
    hasFound = true;
    output.add(exchange);
    if (output.isDone) traffic.dissection.capture.skipToChecksum();
  };
  // Of the filters, only these read messages.
  const held =
    output.takesRows && !(search ?? options.partition ?? options.offset)
      ? new HeldRows(names, (row) => {
          traffic.coverage.addUnnamed(row);
          take(row as Exchange);
        })
      : undefined;
  const traffic: CoveredFiles = new CoveredFiles(files, {
    catalog,
    bytes: output.needsBytes || search || options.offset ? "borrowed" : undefined,
    keylog,
    names,
    // A registry needs the name of a topic to choose a context.
    findsNames: options.tree === undefined || payloads.registry !== undefined,
    needsNames: held ? () => false : options.topic ? undefined : output.needsNames,
    searchesFor: held && ((share) => held.overflowAt(share)),
    onError(error, { name }) {
      output.flush?.();
      // The table is named after the first file, so stop if that file can't be read.
      if (options.parquet !== undefined && !traffic.hasPackets) throw inFile(error, name);
      report(terminal, inFile(error, name));
    },
    onEvent(event) {
      output.observe?.(event);
      if (event.kind !== "exchange") return;
      if (held) held.add(event.exchange, traffic.expectsNames);
      else take(event.exchange);
    },
  });
  const isLive = terminal.columns !== undefined || files.some(({ isPipe }) => isPipe);
  if (isListing(options)) terminal.beginListing(() => traffic.blindspots().some(({ isFault }) => isFault));
  let isPrinted = false;
  for await (const _ of traffic.read()) {
    if (output.isDone) {
      if (!isPrinted) await output.end([]);
      isPrinted = true;
      if (!traffic.dissection.capture.skipToChecksum()) return;
    }
    held?.releaseIfNamed();
    if (isLive) output.flush?.();
  }
  held?.release();
  // An empty result would look like an answer.
  if (!traffic.hasPackets && terminal.exitCode !== 0) return;
  const { coverage } = traffic;
  const notRead = traffic.blindspots({ address: filter.address });
  // The check of an upgrade knows which traffic matters to it.
  if (options.upgradeTo === undefined && notRead.some(({ isFault }) => isFault)) terminal.exitCode = BAD_INPUT;
  await output.end(notRead);
  if (coverage.exchanges > 0 && !hasMatch)
    terminal.note(["No exchange matches the filters.", ...nearNames.questions()].join(" "));
  else if (hasMatch && !hasFound)
    terminal.note(search!.hasUndecoded ? `No record matches. ${UNDECODED_NOTE}` : "No record matches.");
  for (const gap of metadata?.describeGaps(options) ?? []) terminal.note(gap);
  const damageText = damage?.describe();
  if (damageText) terminal.warn(damageText);
  terminal.note(coverage.sum(traffic.dissection));
  for (const { text, details } of notRead) terminal.note([text, ...details].join("\n  "));
  if (coverage.exchanges === 0) terminal.hintAtUnknownMessage();
  if (options.topic && coverage.fetchesWithoutTopic > 0)
    terminal.note(
      `--topic couldn't check ${counted(coverage.fetchesWithoutTopic, "Fetch request")} whose session began before the capture. Use --client-id.`,
    );
}

/** The tests for `--key` and `--contains`. */
interface Search {
  matches: (record: RecordContent) => boolean;
  isCarrier: (exchange: Exchange) => boolean;
  hasUndecoded: boolean;
}

async function searchOf(
  catalog: Catalog,
  names: TopicNames,
  metadata: MetadataView,
  options: RecordSearch,
  { named }: Payloads,
  onDamage: OnDamage,
): Promise<Search | undefined> {
  if (options.key === undefined && options.contains === undefined) return undefined;
  const { carrierMatcher } = await import("../../../troubleshoot/story/index.ts");
  const matches = recordMatcher(options, named, () => {
    search.hasUndecoded = true;
  })!;
  const isCarrier = carrierMatcher(catalog, names, metadata, matches, createBatchScreen(options, named), onDamage);
  const search: Search = { matches, isCarrier, hasUndecoded: false };
  return search;
}
