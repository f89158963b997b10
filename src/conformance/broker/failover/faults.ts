import type { FaultAim } from "./aim.ts";
import type { ManagedNode } from "./nodes.ts";

/** How long the load goes on in a state, so that it writes something there. */
export const DWELL_MS = 1000;
/** Late requests get this long to reach the socket of a paused node. */
const LATE_MS = 200;

/** What a fault can do. Afterwards, kwire starts the nodes that are down, and accounts for everything again. */
export interface FaultSteps extends Pick<FaultAim, "leader" | "follower"> {
  others: readonly ManagedNode[];
  kill(node: ManagedNode): Promise<void>;
  pause(nodes: readonly ManagedNode[]): Promise<void>;
  resume(nodes: readonly ManagedNode[]): void;
  wait(ms: number): Promise<void>;
  /** Waits until every client has got through again, up to the limit. */
  awaitClients(): Promise<unknown>;
  /** Waits for the clients, and accounts for everything that they were told. */
  check(): Promise<void>;
  prepareLateClients(): Promise<() => Promise<unknown>>;
  writeUnsafely(): void;
  /** Starts the leader again, waits until it's in sync, and tries to make it lead. */
  restoreLeader(): Promise<void>;
}

/** A row of the report. */
export interface FailoverFault {
  id: string;
  description: string;
  needsPause?: true;
  /** Whether its checks are about the leader's own copy, so that they only apply if it leads again. */
  readsReturnedCopy?: true;
  play(steps: FaultSteps): Promise<void>;
}

/** The first row, whose failures aren't blamed on a fault. */
export const NO_FAULT: FailoverFault = { id: "no-fault", description: "All nodes stay up.", async play() {} };

/** No fault takes the data of more than one node away at a time. */
export const FAILOVER_FAULTS: readonly FailoverFault[] = [
  NO_FAULT,
  {
    id: "kill",
    description: "kwire kills a leader.",
    async play({ leader, kill, check }) {
      await kill(leader);
      await check();
    },
  },
  {
    id: "pause",
    description: "kwire pauses a leader until it is replaced, sends it requests, and resumes it.",
    needsPause: true,
    async play({ leader, pause, resume, wait, check, prepareLateClients }) {
      const sendLateRequests = await prepareLateClients();
      await pause([leader]);
      await check();
      await Promise.all([sendLateRequests(), wait(LATE_MS).then(() => resume([leader]))]);
    },
  },
  {
    id: "behind",
    description: "kwire pauses a follower while clients write, kills its leader, and resumes the follower.",
    needsPause: true,
    async play({ leader, follower, kill, pause, resume, wait, awaitClients, check }) {
      await pause([follower]);
      await awaitClients();
      await wait(DWELL_MS);
      await kill(leader);
      resume([follower]);
      await check();
    },
  },
  {
    id: "alone",
    description: "kwire pauses all nodes but a leader for a second, kills that leader, and resumes the others.",
    needsPause: true,
    async play({ leader, others, kill, pause, resume, wait, check }) {
      await Promise.all([pause(others), wait(DWELL_MS)]);
      await kill(leader);
      resume(others);
      await check();
    },
  },
  {
    id: "returned",
    description: "kwire kills a leader that has records that no follower has, and lets it return and lead again.",
    needsPause: true,
    readsReturnedCopy: true,
    async play({ leader, others, kill, pause, resume, wait, awaitClients, writeUnsafely, restoreLeader }) {
      const pausing = pause(others);
      writeUnsafely();
      await Promise.all([pausing, wait(DWELL_MS)]);
      await kill(leader);
      resume(others);
      await awaitClients();
      await wait(DWELL_MS);
      await restoreLeader();
    },
  },
];
