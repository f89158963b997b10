import { copyFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { LIBRARIES } from "../../test/e2e/clients/libraries.ts";

/** Installs kafkajs, and returns a function that makes its adapter's command with some bugs of `plant.cjs`. */
export async function preparePlanting(): Promise<(bugs: readonly string[]) => string[]> {
  const adapter = await LIBRARIES.find(({ name }) => name === "kafkajs")!.prepare();
  const adapterPath = adapter.at(-1)!;
  // Only there does it find kafkajs.
  const plantPath = join(dirname(adapterPath), "plant.cjs");
  copyFileSync(join(import.meta.dirname, "plant.cjs"), plantPath);
  return (bugs) => ["env", `BUG=${bugs.join()}`, ...adapter.slice(0, -1), "-r", plantPath, adapterPath];
}
