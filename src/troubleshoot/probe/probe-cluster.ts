import { setTimeout as sleep } from "node:timers/promises";
import { defaultCatalog } from "../../core/catalog/index.ts";
import { type BrokerOptions, type LoginParts, SOFTWARE } from "../../live/client/index.ts";
import { Dissector, TopicNames, type TrafficEvent } from "../../traffic/dissect/index.ts";
import { clusterReportOf, type DiagnosisReport, findUndecidedGroups, hasSlowMembers } from "../diagnosis/index.ts";
import { type DescribedGroup, Ledger, probeClientId } from "../ledger/index.ts";
import { compareLimits, Dialer, listLimits } from "../reach/index.ts";
import { askCommits } from "./ask-groups.ts";
import { askControllers, askMinInSync } from "./ask-health.ts";
import { askLimits } from "./ask-limits.ts";
import { askTransactions } from "./ask-partitions.ts";
import { askRecords, type RecordListener } from "./ask-records.ts";
import { ClusterConnections } from "./cluster-connections.ts";
import { type ProbeScope, Sampler } from "./sampler.ts";

/** What to ask a cluster, and who listens. */
export interface ProbeOptions extends ProbeScope {
  broker: BrokerOptions;
  /** Used if the login lacks them. */
  secrets?: LoginParts | undefined;
  /** How long to watch groups. 15 by default. */
  seconds?: number | undefined;
  /** How the user has chosen all this. `flags` by default. */
  controls?: Ledger["probe"]["controls"];
  /** Ends the probe. The report then has what is known. */
  signal?: AbortSignal | undefined;
  /** Gets a line on what the probe does now. */
  onProgress?: ((line: string) => void) | undefined;
  /** Gets all traffic, with its frames. The login isn't part of it. */
  onEvent?: ((event: TrafficEvent) => void) | undefined;
  onRecord?: RecordListener | undefined;
}

const DEFAULT_SECONDS = 15;
/** Short enough to see a member leave and return. */
const MIN_INTERVAL_MS = 1500;
/** A series keeps 32 points. */
const MAX_SAMPLES = 25;
/** A large cluster gets fewer samples: one in 2 s for 5,000 partitions. */
const MS_PER_PARTITION = 0.4;
/** The ledger tells samples apart by the time between them. */
const MIN_PAUSE_MS = 600;

/**
 * Asks a cluster how it is, and watches its groups. Trouble with the cluster or the network is a finding.
 * @throws KwireError if the options or their files are wrong
 */
export async function probeCluster(options: ProbeOptions): Promise<DiagnosisReport> {
  const { signal, onEvent, onProgress } = options;
  const dialer = new Dialer(options.broker, options.secrets ?? {}, signal);
  const names = new TopicNames();
  const ledger = new Ledger(defaultCatalog(), names);
  const dissector = new Dissector({
    catalog: ledger.catalog,
    names,
    bytes: onEvent && "borrowed",
    onEvent(event) {
      ledger.add(event);
      onEvent?.(event);
    },
  });
  onProgress?.("Connecting");
  const bootstrap = await dialer.bootstrap(probeClientId());
  ledger.probe.user = dialer.user;
  ledger.probe.controls = options.controls ?? "flags";
  ledger.probe.isCertificateUnused = dialer.isCertificateUnused;
  let limits = new Map<string, number>();
  if (bootstrap) {
    for (const id of options.groups) ledger.probe.groups.name(id);
    const connections = new ClusterConnections(bootstrap, dialer, dissector, ledger);
    const close = (): void => connections.close();
    signal?.addEventListener("abort", close);
    try {
      await connections.any.ask("ApiVersions", SOFTWARE, () => ({ isSecured: dialer.isSecured }));
      await askAll(connections, ledger, options);
      limits = await askLimits(connections.brokers[0], listLimits(dialer.file));
    } finally {
      signal?.removeEventListener("abort", close);
      close();
    }
  }
  ledger.probe.hasFailedLogin = dialer.hasFailedLogin;
  return clusterReportOf(ledger, {
    ...compareLimits(await dialer.result(), dialer.file, limits, options.groups),
    isInterrupted: signal?.aborted === true,
  });
}

async function askAll(connections: ClusterConnections, ledger: Ledger, options: ProbeOptions): Promise<void> {
  const { seconds = DEFAULT_SECONDS, onProgress, onRecord } = options;
  const sampler = new Sampler(connections, ledger, options);
  await sampler.begin();
  await connections.any.ask("DescribeCluster", { includeClusterAuthorizedOperations: true });
  if (connections.brokers.length === 0) await connections.settle();
  await sampler.sample(true);
  // A broker that was slow to connect may have the groups.
  if (!sampler.hasGroups) await sampler.includeLateBrokers();
  if (seconds > 0) await watch(sampler, seconds, options);
  onProgress?.("Checking partitions and controllers");
  await sampler.includeLateBrokers();
  const controllers = askControllers(connections, ledger);
  await askCommits(connections, ledger.probe.chosenGroups.filter(isBeforeStart));
  await askTransactions(connections, sampler.partitions, ledger);
  await askRecords(connections, ledger, onRecord);
  await connections.askAny((connection) => askMinInSync(connection, ledger));
  if (hasSlowMembers(ledger) || (ledger.probe.watchedSeconds > 0 && findUndecidedGroups(ledger).length > 0))
    await connections.any.ask("DescribeClientQuotas", { components: [] });
  await sampler.findSimilarTopics();
  await connections.settle();
  // Some services never respond to this request, so it comes last.
  const logDirs = connections.brokers.map((connection) => connection.ask("DescribeLogDirs", { topics: [] }));
  await Promise.all([controllers, ...logDirs]);
}

/** Takes more samples, until the time since the first one is up. */
async function watch(sampler: Sampler, seconds: number, { signal, onProgress, controls }: ProbeOptions): Promise<void> {
  const howToStop = controls === "form" ? "" : ". Press Ctrl-C to stop early.";
  const start = sampler.began;
  const end = start + 1000 * seconds;
  const interval = Math.max(
    MIN_INTERVAL_MS,
    (1000 * seconds) / MAX_SAMPLES,
    MS_PER_PARTITION * sampler.partitions.length,
  );
  for (let isLast = false; !isLast && sampler.hasGroups && !signal?.aborted;) {
    const now = performance.now();
    const next = Math.max(sampler.began + interval, now + MIN_PAUSE_MS);
    isLast = next + interval / 2 > end;
    onProgress?.(`Watching groups: ${Math.round((now - start) / 1000)} of ${seconds} s${howToStop}`);
    await sleep(isLast ? Math.max(end - now, MIN_PAUSE_MS) : next - now, undefined, { signal }).catch(() => {});
    await sampler.sample(isLast);
  }
}

/** Streams deletes records as soon as it has committed them. So an offset before the start must be asked for again. */
function isBeforeStart({ offsets }: DescribedGroup): boolean {
  return [...offsets].some(([{ start = 0 }, { last = 0 }]) => last < start);
}
