import { registerHooks } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { ROOT } from "../../scripts/lib/repository.mjs";
import { instrument, type Mutant } from "../mutants/instrument.ts";

/** The code that decides what the cluster responds to a client without a login. */
const FILES = [
  ...["classic-groups", "consumer-groups", "create-topics", "discovery", "fetch"].map((name) => `apis/${name}`),
  ...["join-group", "offsets", "produce", "transactions"].map((name) => `apis/${name}`),
  ...["fetch-sessions", "group", "partition-log"],
].map((name) => `src/conformance/cluster/${name}.ts`);

export async function listHandlerMutants(): Promise<Mutant[]> {
  const mutants: Mutant[][] = [];
  for (const file of FILES) mutants.push((await instrument(file)).mutants);
  return mutants.flat();
}

/** From now on, importing one of the files gives its code with a switch for each mutant. */
export async function plantHandlerMutants(): Promise<void> {
  const sources = new Map<string, string>();
  for (const file of FILES) {
    const { mutants, codeWith } = await instrument(file);
    sources.set(pathToFileURL(join(ROOT, file)).href, codeWith(new Set(mutants.map(({ id }) => id))));
  }
  registerHooks({
    load: (url, context, next) =>
      sources.has(url)
        ? { format: "module-typescript", source: sources.get(url), shortCircuit: true }
        : next(url, context),
  });
}
