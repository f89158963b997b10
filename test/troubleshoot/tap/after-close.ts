import { once } from "node:events";
import { connect } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";

/** What a client notices of a close: how reading ends, and how many more writes succeed. */
export interface Aftermath {
  reading: string;
  writes: number;
}

const MAX_WRITES = 10;

/** Sends bytes from a socket that stays half open, reads to the end, and then keeps writing. */
export async function aftermathOf(address: string, bytes: Uint8Array): Promise<Aftermath> {
  const socket = connect({ host: "127.0.0.1", port: Number(address.split(":")[1]), allowHalfOpen: true });
  socket.on("error", () => {}).write(bytes);
  const reading = await once(socket.resume(), "end").then(
    () => "end",
    (error) => error.code,
  );
  let writes = 0;
  for (; writes < MAX_WRITES; writes++) {
    await sleep(100);
    if (await new Promise((resolve) => socket.write(bytes, resolve))) break;
  }
  socket.destroy();
  return { reading, writes };
}

/** Each kind of fault that closes, with the `acks` of the Produce request that it hits. */
export const CLOSING_FAULTS: [rule: string, acks: number][] = [
  ["Produce disconnect before", 1],
  ["Produce disconnect after", 1],
  ["Produce disconnect after", 0],
  ["Produce truncate before", 1],
  ["Produce truncate after", 1],
  ["Produce error=MESSAGE_TOO_LARGE", 0],
];
