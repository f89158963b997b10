// Cuts a recording as people's captures are cut, and compares what `diagnose` says with what it says of the whole.
// cuts.test.ts runs a sample, and bench/cuts.ts all.
import { CHECKS, type Finding, reportOf } from "../../../src/troubleshoot/diagnosis/index.ts";
import { randomOf } from "../../random.ts";
import { readLedger } from "../ledger/read-ledger.ts";
import { type Sieve, WholeCapture } from "./partial-captures.ts";
import { RECORDINGS, read } from "./recorded.ts";

export interface Cut {
  kind: "late start" | "early end" | "one host" | "one broker" | "lost packets";
  title: string;
  keeps: Sieve;
}

export interface CutResult {
  findings: Finding[];
  /** Problems of a healthy recording, and problems whose cause or subject the whole capture doesn't have. */
  wrong: Finding[];
  /** The problems that the recording was made for, and that the cut doesn't have. */
  lost: string[];
}

export const FILES = [...new Set(RECORDINGS.map(({ file }) => file))];
/** The figures of bench/README.md are for these two. */
export const FEW_LOST = "0.5 % of the packets lost";
export const LATE = "without the first 40 %";

export class CutRecording {
  readonly file: string;
  /** The IDs of the problems that it was made for. */
  readonly problems: string[];
  readonly #capture: WholeCapture;
  /** The ports of each host. Most recordings are from loopback, where each client ID stands for a host. */
  readonly #hosts = new Map<string, Set<number>>();
  /** What is true of the whole capture: IDs with their subjects, also of consequences. */
  readonly #truths = new Map<string, Set<unknown>>();

  private constructor(file: string) {
    this.file = file;
    this.problems = RECORDINGS.flatMap((own) => (own.file === file && !own.severity ? (own.finding ?? []) : []));
    this.#capture = new WholeCapture(read(file));
  }

  static async open(file: string): Promise<CutRecording> {
    const recording = new CutRecording(file);
    await recording.#readWhole();
    return recording;
  }

  cuts(seed: number): Cut[] {
    const random = (): (() => number) => randomOf(seed * 7919 + this.file.length * 104_729);
    const losing =
      (loss: number, next = random()): Sieve =>
      () =>
        next() > loss;
    const share = 0.1 + 0.8 * random()();
    const percent = (part: number): string => `${Math.round(1000 * part) / 10} %`;
    const { brokerPorts } = this.#capture;
    return [
      ...[0.2, 0.4, 0.7, share].map(
        (start): Cut => ({
          kind: "late start",
          title: `without the first ${percent(start)}`,
          keeps: (packet) => packet.share >= start,
        }),
      ),
      ...[0.3, 0.6, share].map(
        (end): Cut => ({
          kind: "early end",
          title: `the first ${percent(end)}`,
          keeps: (packet) => packet.share <= end,
        }),
      ),
      ...[0.005, 0.03].map(
        (loss): Cut => ({ kind: "lost packets", title: `${percent(loss)} of the packets lost`, keeps: losing(loss) }),
      ),
      ...(brokerPorts.length > 1 ? brokerPorts : []).map(
        (port): Cut => ({ kind: "one broker", title: `port ${port}`, keeps: ({ brokerPort }) => brokerPort === port }),
      ),
      ...[...(this.#hosts.size > 1 ? this.#hosts : [])].slice(0, 6).flatMap(([host, ports]): Cut[] => [
        { kind: "one host", title: `host of ${host}`, keeps: ({ clientPort }) => ports.has(clientPort) },
        {
          kind: "one host",
          title: `host of ${host}, ${LATE}`,
          keeps: (packet) => ports.has(packet.clientPort) && packet.share >= 0.4,
        },
      ]),
    ];
  }

  async try({ keeps }: Cut): Promise<CutResult> {
    const { ledger, notRead } = await readLedger(this.#capture.only(keeps));
    const { findings } = reportOf(ledger, notRead);
    const problems = findings.filter(({ severity }) => severity === "problem");
    const isHealthy = RECORDINGS.some(({ file, finding }) => file === this.file && !finding);
    const isTrue = ({ id, subjects }: Finding): boolean =>
      !isHealthy && subjects.some((name) => this.#truths.get(id)?.has(name));
    return {
      findings,
      wrong: problems.filter((problem) => !isTrue(problem)),
      lost: this.problems.filter((id) => !problems.some((problem) => problem.id === id)),
    };
  }

  async #readWhole(): Promise<void> {
    const clients = new Map<number, { host: string; name: string }>();
    const { ledger } = await readLedger(read(this.file), ({ connection: { client }, clientId }) =>
      clients.set(client.port, { host: client.address, name: clientId ?? "" }),
    );
    const hasHosts = new Set(Array.from(clients.values(), ({ host }) => host)).size > 2;
    for (const [port, { host, name }] of clients) {
      const key = hasHosts ? host : name;
      this.#hosts.set(key, (this.#hosts.get(key) ?? new Set<number>()).add(port));
    }
    // After a late start, a topic can have only its ID.
    const idsOf = (name: unknown): string[] =>
      ledger.partitions.all.flatMap(({ topic, topicId }) => (topic === name ? topicId : []));
    // With less evidence, a check says what it saw, and leaves out the cause.
    for (const check of CHECKS)
      for (const { kind, subjects } of check.run(ledger))
        for (const { id } of [kind, check.kinds.at(-1)!])
          this.#truths.set(id, new Set([...(this.#truths.get(id) ?? []), ...subjects, ...subjects.flatMap(idsOf)]));
  }
}
