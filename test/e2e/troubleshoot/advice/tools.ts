import { spawn } from "node:child_process";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { wordsOf } from "../../../troubleshoot/diagnosis/printed-commands.ts";
import { BROKER_SCRIPT } from "../../kafka/cluster.ts";

/** Kafka's tools, which share a JVM. */
export interface Tools extends Disposable {
  /** Runs a line for a shell. Wait for its result before you run the next one. */
  run(line: string): Promise<{ code: number; output: string }>;
}

/** Starts the JVM in a folder, which has the files that commands name. */
export function startTools(cwd: string): Tools {
  const child = spawn(BROKER_SCRIPT, ["java", join(import.meta.dirname, "clients/Tools.java")], { cwd });
  const results = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  let errors = "";
  child.stderr.on("data", (chunk) => (errors += chunk));
  return {
    async run(line) {
      child.stdin.write(`${JSON.stringify(wordsOf(line))}\n`);
      const { done, value } = await results.next();
      if (done) throw new Error(`the JVM ended during ${line}\n${errors}`);
      return JSON.parse(value);
    },
    [Symbol.dispose]: () => void child.kill(),
  };
}
