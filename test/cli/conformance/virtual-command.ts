// Runs `kwire test broker` on a virtual broker, in virtual time.
import { stripVTControlCharacters } from "node:util";
import { vi } from "vitest";
// The command would load these in virtual time, which can't wait for a file.
import "../../../src/cli/commands/conformance/test-command.ts";
import "../../../src/cli/commands/conformance/broker/broker-command.ts";
import { OddValues } from "../../../src/conformance/broker/imitation/odd-values.ts";
import { BrokerProcess } from "../../../src/conformance/broker/process/broker-process.ts";
import { type VirtualProcess, withVirtualBroker } from "../../conformance/broker/durability/virtual-run.ts";
import { kwire } from "../run.ts";

/** If the words have `--`, the virtual broker takes the place of that command's process. */
export async function runOnVirtualBroker(words: readonly string[], broker: VirtualProcess) {
  // A new recording of the libraries' outcomes must not change these reports.
  using _add = vi.spyOn(OddValues.prototype, "add").mockReturnValue();
  const { prototype } = BrokerProcess;
  using _start = vi.spyOn(prototype, "start").mockImplementation(async () => {
    if (!broker.isRunning) await broker.start();
  });
  using _stop = vi.spyOn(prototype, "stop").mockImplementation((signal) => broker.stop(signal));
  using _end = vi.spyOn(prototype, "end").mockResolvedValue();
  using _ending = vi.spyOn(prototype, "findEnding").mockImplementation(() => broker.findEnding());
  using _isRunning = vi.spyOn(prototype, "isRunning", "get").mockImplementation(() => broker.isRunning);
  const { code, stdout } = await withVirtualBroker(broker, () => kwire([...words], "", { columns: 80 }));
  return { code, stdout: stripVTControlCharacters(stdout) };
}

/** Makes a text comparable, wherever its lines break. */
export const flatten = (text: string): string => text.replaceAll(/\s+/g, " ");
