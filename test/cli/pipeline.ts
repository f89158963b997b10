import { readFileSync, writeFileSync } from "node:fs";
import { split } from "shlex";
import { kwireBytes } from "./run.ts";

/** The other programs that examples use, because Windows doesn't have them. */
const PROGRAMS: Record<string, (args: string[]) => string> = {
  echo: (args) => `${args.join(" ")}\n`,
  xxd: ([file]) => xxd(readFileSync(file!)),
};

/**
 * Runs a shell pipeline in this process, without a shell, and returns its output.
 * @throws Error if a command fails, which a finding doesn't count as, with what it wrote to standard error
 */
export async function runPipeline(pipeline: string): Promise<string> {
  let bytes: Buffer = Buffer.alloc(0);
  const [code = "", target] = pipeline
    .replace(/\s#\s.*$/, "")
    .trim()
    .split(/ > (?=[\w.-]+$)/);
  // Split at each | outside quotes.
  for (const command of code.match(/(?:'[^']*'|"[^"]*"|[^|'"])+/g)!) {
    const [program = "", ...args] = split(command);
    if (args.at(-2) === "<") bytes = readFileSync(args.splice(-2)[1]!);
    if (/^(\.\/)?kwire$/.test(program)) {
      const { stdout, stderr, code } = await kwireBytes(args, bytes);
      const isFinding = args[0] === "diagnose" && code === 3;
      if (code !== 0 && !isFinding) throw new Error(`${command.trim()}: exit code ${code}\n${stderr}`);
      bytes = stdout;
    } else if (PROGRAMS[program]) bytes = Buffer.from(PROGRAMS[program](args));
    else throw new Error(`${command.trim()}: expected kwire, echo or xxd`);
  }
  if (target !== undefined) writeFileSync(target, bytes);
  return bytes.toString();
}

function xxd(bytes: Buffer): string {
  let dump = "";
  for (let start = 0; start < bytes.length; start += 16) {
    const row = bytes.subarray(start, start + 16);
    const hex = row.toString("hex").replace(/.{4}/g, "$& ").padEnd(41);
    dump += `${start.toString(16).padStart(8, "0")}: ${hex}${row.toString("latin1").replace(/[^ -~]/g, ".")}\n`;
  }
  return dump;
}
