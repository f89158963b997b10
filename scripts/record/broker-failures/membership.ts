import { Broker, startBroker } from "./broker.ts";
import { createTopic, produce } from "./client.ts";
import type { BrokerFailure } from "./failure.ts";
import { SECOND, type Settings } from "./settings.ts";

/** The controller doesn't notice in time that a broker is gone. */
const LONG_SESSION = { "broker.session.timeout.ms": 300_000 };
const SHORT_WAIT = { "initial.broker.registration.timeout.ms": 8000 };

async function startBoth(changes: Settings = {}): Promise<[Broker, Broker]> {
  const first = await startBroker(changes);
  const second = await startBroker(SECOND);
  first.log = "";
  return [first, second];
}

/** Failures between a broker and the controller, or between two brokers. */
export const MEMBERSHIP_FAILURES: readonly BrokerFailure[] = [
  {
    id: "controller-unreachable",
    proof: /unable to register with the controller quorum/,
    cause: async () => new Broker(SECOND).format().launch(SHORT_WAIT),
  },
  {
    id: "cluster-id-differs-from-controller",
    proof: /unable to register with the controller quorum/,
    info: /INCONSISTENT_CLUSTER_ID/,
    async cause() {
      await startBroker();
      const broker = new Broker(SECOND);
      await broker.format(broker.logDirectory, "q1Sh-9_ISia_zwGINzRvyQ").launch(SHORT_WAIT).waitFor(this.info!);
      return broker;
    },
  },
  {
    id: "duplicate-broker-registration",
    proof: /unable to register with the controller quorum/,
    info: /DUPLICATE_BROKER_REGISTRATION/,
    async cause() {
      const [, second] = await startBoth(LONG_SESSION);
      await second.kill();
      await second.launch(SHORT_WAIT).waitFor(this.info!);
      return second;
    },
  },
  {
    id: "broker-fenced",
    proof: /Fencing broker 2/,
    info: /fenced=1/,
    async cause() {
      const [first, second] = await startBoth();
      process.kill(second.pid, "SIGSTOP");
      return first;
    },
  },
  {
    id: "isr-shrinks",
    proof: /Shrinking ISR/,
    info: /ISR updated/,
    async cause() {
      const [first, second] = await startBoth({ ...LONG_SESSION, "replica.lag.time.max.ms": 5000 });
      await createTopic([1, 2]);
      process.kill(second.pid, "SIGSTOP");
      await produce({}, 1);
      return first;
    },
  },
  {
    id: "follower-cannot-reach-leader",
    proof: /Connection to node 2 .* could not be established/,
    info: /Error sending fetch request/,
    async cause() {
      const [first, second] = await startBoth(LONG_SESSION);
      await createTopic([2, 1]);
      await first.waitFor(/Added fetcher to broker 2/);
      await first.waitForRest();
      first.log = "";
      await second.kill();
      return first;
    },
  },
  {
    id: "not-enough-replicas",
    proof: /NotEnoughReplicasException/,
    async cause() {
      const [first, second] = await startBoth();
      await createTopic([1, 2], { "min.insync.replicas": "2" });
      await second.kill();
      // The first write waits until the follower has left the ISR.
      await produce();
      await produce();
      return first;
    },
  },
];
