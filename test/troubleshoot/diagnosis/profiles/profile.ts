import { type ClientProfile, diagnose } from "../../../../src/public/traffic.ts";
import { ACK, SYN } from "../../../traffic/capture/tcp-script.ts";
import { Peer, type Script } from "../script.ts";

/** A round trip within a host, in seconds. */
export const NEAR = 0.000_01;

/** Returns the profile of one client. */
export async function profileIn(capture: Script | Uint8Array, name: string): Promise<ClientProfile> {
  const { clients } = await diagnose(capture instanceof Uint8Array ? capture : capture.bytes());
  return clients!.find((client) => client.name === name)!;
}

/** Writes each event as `2 at 5: text`, with its count and its first time. */
export function eventLines({ events }: ClientProfile): string[] {
  return events.map(({ count, first, text }) => `${count} at ${Math.round(first)}: ${text}`);
}

/** The parts of a client's time that reach 1 %, in percent. */
export function sharesOf({ work: [work] }: ClientProfile): Record<string, number> {
  const shares = Object.entries(work!.time!).map(([part, own]) => [part, Math.round((100 * own) / work!.seconds)]);
  return Object.fromEntries(shares.filter(([, percent]) => percent !== 0));
}

/** Connects with a handshake that shows the round trips from the capture to the broker and to the client, in seconds. */
export function timedPeer(script: Script, clientId: string, toBroker: number = NEAR, toClient: number = NEAR): Peer {
  const send = script.socket();
  send(0, "client", SYN);
  send(toBroker, "broker", SYN | ACK);
  send(toBroker + toClient, "client", ACK);
  return new Peer(clientId, send, new Map());
}
