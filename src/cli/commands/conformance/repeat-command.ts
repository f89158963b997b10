import { toHex } from "../../../core/wire/index.ts";
import { effectOf, splitRequests } from "../../../live/client/index.ts";

/** Bytes that a broker got. */
interface Sent {
  address: string;
  request: Uint8Array;
  split?: number | undefined;
}

/** Returns the command that sends the same bytes again. */
export function sendCommand({ address, request, split }: Sent, connectionFlags: readonly string[]): string {
  const words = ["send", "--to", address, ...connectionFlags];
  if (splitRequests(request).some(effectOf)) words.push("--write");
  if (split) words.push("--split", String(split));
  return commandLine([...words, "--bytes", toHex(request)]);
}

/** Returns the command that runs one check again, with the steps before it. */
export function checkCommand(address: string, id: string, flags: readonly string[]): string {
  return commandLine(["conformance", address, ...flags, "--only", id]);
}

/** Writes a command of kwire. A word can come from the broker, so each is quoted if it needs to be. */
export function commandLine(words: readonly string[]): string {
  const quoted = words.map((word) => (/^[\w./:=-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`));
  return `kwire ${quoted.join(" ")}`;
}
