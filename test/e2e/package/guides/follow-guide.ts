// Does what a guide tells its reader to do. These blocks are steps:
//   ```js title="FILE"     writes a file, in any language
//   ```diff title="FILE"   changes it. `@@` separates the changes
//   ```console             runs each `$ COMMAND`, and compares its output, in which a line `…` stands for any lines.
//                          A command that ends with `&` keeps running, and `echo $?` has the last exit code.
//   ```yaml                runs each step of a workflow, which must succeed

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { parse } from "yaml";
import { startGroup } from "../../../../src/live/process/index.ts";
import { elided } from "../../../elided.ts";
import { freePort } from "../../../troubleshoot/tap/sockets.ts";
import { createUserEnvironment, ROOT } from "../packed.ts";

const SHOWN_PORTS = /\b(?:909[234]|19092)\b/g;
const BLOCKS = /^```(\w+)(?: title="([^"]+)")?\n(.*?)^```/gms;

/** A reader in a project's folder. */
export class GuideReader {
  readonly #folder: string;
  /** The free ports that stand in for those of the guide. */
  readonly #ports: Record<string, string>;
  #exitCode = 0;

  static async create(folder: string): Promise<GuideReader> {
    return new GuideReader(folder, { 9092: `${await freePort()}`, 19092: `${await freePort()}` });
  }

  constructor(folder: string, ports: Record<string, string>) {
    this.#folder = folder;
    this.#ports = ports;
  }

  /** Returns how many commands it has compared. */
  async follow(page: string): Promise<number> {
    let commandCount = 0;
    for (const [, language, file, text] of readFileSync(join(ROOT, page), "utf8").matchAll(BLOCKS)) {
      if (file) this.#write(file, this.#localize(text!), language === "diff");
      else if (language === "yaml") await this.#runWorkflow(text!);
      else if (language === "console")
        for (const session of text!.split(/^\$ /m).slice(1)) {
          const [, command, shown] = /^((?:\\\n|[^\n])*)\n(.*)$/s.exec(session)!;
          await this.#compare(command!, shown!);
          commandCount++;
        }
    }
    return commandCount;
  }

  /** Only saves the files of a page. */
  saveFiles(page: string): void {
    for (const [, language, file, text] of readFileSync(join(ROOT, page), "utf8").matchAll(BLOCKS))
      if (file) this.#write(file, text!, language === "diff");
  }

  #localize(text: string): string {
    return text.replace(SHOWN_PORTS, (port) => this.#ports[port] ?? port);
  }

  #write(file: string, text: string, isDiff: boolean): void {
    const path = join(this.#folder, file);
    writeFileSync(path, isDiff ? text.split(/^@@.*\n/m).reduce(applyChange, readFileSync(path, "utf8")) : text);
  }

  async #runWorkflow(text: string): Promise<void> {
    for (const { run: command } of parse(text)) {
      const readOutput = await this.#run(command);
      expect(this.#exitCode, `${command}\n${readOutput()}`).toBe(0);
    }
  }

  async #compare(command: string, shown: string): Promise<void> {
    const readOutput = await this.#run(command);
    const readShown = (): string => (shown === "…\n" ? shown : elided(readOutput(), shown));
    if (command.endsWith("&")) await expect.poll(readShown, { timeout: 60_000, message: command }).toBe(shown);
    else expect(readShown(), command).toBe(shown);
    if (["", "…\n"].includes(shown)) expect(this.#exitCode, `${command}\n${readOutput()}`).toBe(0);
  }

  /** Returns a function that has the output so far, without the lines of progress that only a pipe gets. */
  async #run(command: string): Promise<() => string> {
    const script = `cd "$0"; exec 2>&1 </dev/null; (exit ${this.#exitCode}); ${this.#localize(command.replace(/&$/, ""))}`;
    const unset = Object.fromEntries(Object.keys(process.env).map((name) => [name, undefined]));
    const environment = { ...unset, ...createUserEnvironment(), NO_COLOR: "1", npm_config_update_notifier: "false" };
    const group = await startGroup(["bash", "-o", "pipefail", "-c", script, this.#folder], environment, {
      stdio: "pipe",
    });
    onTestFinished(async () => void (await group.end()));
    let output = "";
    const hasEnded = new Promise((resolve) => group.pipes.stdout!.on("end", resolve));
    group.pipes.stdout!.setEncoding("utf8").on("data", (text) => {
      output += text;
    });
    if (!command.endsWith("&")) [this.#exitCode] = await Promise.all([group.exitCode, hasEnded]);
    return () =>
      Object.entries(this.#ports)
        .reduce((text, [shownPort, port]) => text.replaceAll(new RegExp(`\\b${port}\\b`, "g"), shownPort), output)
        .replace(/^(?:\d+ of \d+ checks, |Waiting for your broker).*\n/gm, "");
  }
}

function applyChange(source: string, change: string): string {
  const readSide = (otherSign: string): string =>
    change
      .split(/^/m)
      .filter((line) => !line.startsWith(otherSign))
      .map((line) => line.slice(1) || "\n")
      .join("");
  expect(source.split(readSide("+")), `the file must have these lines once:\n${readSide("+")}`).toHaveLength(2);
  return source.replace(readSide("+"), () => readSide("-"));
}
