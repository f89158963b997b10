import { BrokerProcess } from "../../src/conformance/broker/process/broker-process.ts";
import type { BrokerTarget } from "../../src/live/client/index.ts";

/** Runs a broker's command during some work. Ctrl-C aborts the signal, so that the broker still gets stopped. */
export async function withBroker<Result>(
  command: readonly string[],
  target: BrokerTarget,
  work: (broker: BrokerProcess, signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const interruption = new AbortController();
  const interrupt = (): void => interruption.abort();
  process.on("SIGINT", interrupt).on("SIGTERM", interrupt);
  const broker = new BrokerProcess(command, target, interruption.signal);
  try {
    await broker.start();
    return await work(broker, interruption.signal);
  } finally {
    await broker.end();
    process.off("SIGINT", interrupt).off("SIGTERM", interrupt);
  }
}
