import { defaultCatalog } from "../../core/catalog/index.ts";
import { loadCodecs } from "../../core/compression/index.ts";
import type { KwireError } from "../../core/error/index.ts";
import {
  type CaptureOptions,
  type CommandFilter,
  CoveredFiles,
  inFile,
  openSource,
  type Source,
} from "../analysis/index.ts";
import { type CaptureFile, type ExchangeRow, followerIdOf, TopicNames } from "../dissect/index.ts";
import { Ledger } from "../ledger/index.ts";
import type { Diagnosis, DiagnosisReport } from "./findings-of.ts";
import { reportOf, toDiagnosis } from "./report.ts";
import { FindingSelection } from "./selection.ts";

interface FileOptions extends CaptureOptions {
  filter?: CommandFilter | undefined;
  /** Gets the names of topic IDs. */
  names?: TopicNames;
  /** Gets every exchange, whatever the filter is. */
  onExchange?: ((row: ExchangeRow) => void) | undefined;
}

/**
 * Says what is wrong in the Kafka traffic of captures, who causes it, and how to fix it. A damaged file is read as far as
 * it goes, and `notChecked` says where it ends. A filter selects findings: all traffic is still read.
 * @throws KwireError if no file is a capture
 */
export async function diagnose(sources: Source | readonly Source[], options: CaptureOptions = {}): Promise<Diagnosis> {
  return toDiagnosis(await diagnoseFiles(await Promise.all([sources].flat().map(openSource)), options));
}

/** Like {@link diagnose}, with pictures. `isIncomplete` means that traffic is missing or malformed, or that nothing was checked. */
export async function diagnoseFiles(
  files: readonly CaptureFile[],
  { catalog = defaultCatalog(), filter = {}, onExchange, names = new TopicNames(), ...options }: FileOptions,
): Promise<DiagnosisReport & { isIncomplete: boolean }> {
  const ledger = new Ledger(catalog, names);
  const selection = new FindingSelection(filter, catalog, names);
  const errors: KwireError[] = [];
  const traffic = new CoveredFiles(files, {
    ...options,
    catalog,
    names,
    bytes: filter.offset && "borrowed",
    findsNames: true,
    // Followers fetch internal topics that no client ever names. The search would read the whole capture twice.
    needsNames: (exchange) => followerIdOf(exchange) < 0,
    onError: (error, { name }) => errors.push(inFile(error, name)),
    onEvent(event) {
      ledger.add(event);
      if (event.kind !== "exchange") return;
      selection.add(event.exchange);
      onExchange?.(event.exchange);
    },
  });
  await loadCodecs();
  for await (const _ of traffic.read());
  if (errors.length > 0 && !traffic.hasPackets) throw errors[0];
  const notRead = [
    ...errors.map(({ message }) => ({ kind: "file", text: `${message}.`, details: [], isFault: true })),
    ...traffic.blindspots(),
  ];
  const report = reportOf(ledger, notRead, selection);
  const isUnchecked =
    (report.isIncomplete ?? ledger.exchanges === 0) || (selection.matchesNothing && report.findings.length === 0);
  return { ...report, isIncomplete: isUnchecked || notRead.some(({ isFault }) => isFault) };
}
