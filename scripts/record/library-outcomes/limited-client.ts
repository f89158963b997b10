import { type Launch, launchProcess } from "../../../test/e2e/clients/uses/launch.ts";
import { prepareRealClient, type RealClient } from "../../../test/e2e/clients/uses/prepare-client.ts";

/** An unchanged run needs a few seconds at most. */
const CPU_LIMIT_SECONDS = 10;

/** Installs a library. Its programs end when they reach the CPU limit, or when this process ends. */
export async function prepareLimitedClient(library: string): Promise<RealClient> {
  return { ...(await prepareRealClient(library)), launch: launchWithCpuLimit };
}

const launchWithCpuLimit: Launch = (command, input, listener) => {
  const limited = ["sh", "-c", `ulimit -c 0; ulimit -t ${CPU_LIMIT_SECONDS}; exec "$@"`, "sh", ...command];
  const stop = launchProcess(limited, input, listener);
  // A library that hangs would outlive a recorder that is interrupted.
  process.setMaxListeners(0).once("exit", stop);
  return () => {
    process.off("exit", stop);
    stop();
  };
};
