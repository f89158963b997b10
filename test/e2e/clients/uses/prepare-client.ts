// Installs a library, with its adapter and its program.
import { readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { buildOnce, copyAdapter, prepareGo, prepareNode, preparePython, run, TAP } from "../install.ts";
import { LIBRARIES } from "../libraries.ts";
import { type Launch, launchProcess } from "./launch.ts";

const PROGRAMS = "test/e2e/clients/uses/programs";
const KADM = "github.com/twmb/franz-go/pkg/kadm@v1.20.0";

/** The commands of a library: its adapter, and a program for the uses that no adapter can play. */
export interface RealClient {
  adapter: string[];
  program: string[];
  launch: Launch;
}

/** Installs a library. Prepare one at a time. */
export async function prepareRealClient(name: string): Promise<RealClient> {
  const adapter = await LIBRARIES.find((library) => library.name === name)!.prepare();
  const prepareProgram: Record<string, () => Promise<string[]>> = {
    java: () => compileJava(`${PROGRAMS}/java.java`, "Uses", adapter),
    librdkafka: () => preparePython(`${PROGRAMS}/librdkafka.py`, TAP),
    kafkajs: () => prepareNode(`${PROGRAMS}/kafkajs.mjs`, TAP),
    "franz-go": () =>
      prepareGo(`${PROGRAMS}/franz-go.go`, async (cwd) => void (await run("go", ["get", KADM], { cwd }))),
  };
  return { adapter, program: await prepareProgram[name]!(), launch: launchProcess };
}

/** Compiles a file, and returns its command. It gets the options and the class path of the command `base`. */
async function compileJava(file: string, mainClass: string, base: string[]): Promise<string[]> {
  const cwd = copyAdapter(file);
  // With the adapter's class path in front, the program can use the adapter's archive of loaded classes.
  const classPath = ["-cp", [base[base.indexOf("-cp") + 1], cwd].join(delimiter)];
  await buildOnce(cwd, [readFileSync(join(cwd, "adapter.java"), "utf8"), ...classPath], () =>
    run("javac", ["-J-XX:TieredStopAtLevel=1", ...classPath, "adapter.java"], { cwd }),
  );
  return [...base.slice(0, base.indexOf("-cp")), ...classPath, mainClass];
}
