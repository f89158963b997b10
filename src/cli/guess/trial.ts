import { Readable, Writable } from "node:stream";
import { Terminal } from "../io/terminal.ts";
import type { Proposal } from "./proposal.ts";

/** Runs `kwire` with some arguments. It throws the command's error. */
export type Execute = (args: readonly string[], terminal: Terminal) => Promise<void>;

/** With these flags, these commands only compute. */
const OFFLINE_COMMAND = /^(?:show|list|diff|errors|gotchas|compat|explain|decode|encode)$/;
const OFFLINE_FLAG =
  /^--(?:release|to-release|ranges|api|as|set|preset|sample|frame|body|request|response|fields|tree|hex|json|schema|rules|gotchas)$/;

/** Whether a command fails. It's only tried if it reads no file and can't connect to anything. */
export async function failsTrial(execute: Execute, proposal: Proposal): Promise<boolean> {
  const { uses, input, trialArgs: args = proposal.args } = proposal;
  const isOffline =
    OFFLINE_COMMAND.test(args[0]!) && args.every((arg) => !/^-(?!\d+$)/.test(arg) || OFFLINE_FLAG.test(arg));
  if (!isOffline || uses.some(({ kind }) => kind === "file")) return false;
  const nowhere = new Writable({ write: (_chunk, _encoding, done) => done() });
  const stdin = Readable.from(input === undefined ? [] : [Buffer.from(input)]);
  const terminal = new Terminal({ stdin, stdout: nowhere, stderr: nowhere, colours: false });
  return execute(args, terminal).then(
    () => terminal.exitCode !== 0,
    () => true,
  );
}
