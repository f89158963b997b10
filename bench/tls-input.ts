// Makes the TLS input of `captures.ts`: the messages of "batches", on one connection with TLS 1.3 and AES-128-GCM.
import { appendFileSync, existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { packetsOf, type Sent } from "../test/e2e/tools/wireshark/pcap.ts";
import { recordTls } from "../test/e2e/tools/wireshark/record-tls.ts";
import { PCAP_HEAD, TcpScript } from "../test/traffic/capture/tcp-script.ts";
import { inputFile, WORK } from "./capture-inputs.ts";

/** Has the keys of all inputs. */
export const KEY_LOG: string = join(WORK, "tls.keylog");
/** A pcap record's header, IPv4 and TCP. */
const HEADERS = 56;

/** Returns the path of the input, which it makes if necessary. */
export async function tlsInput(name: string, megabytes: number): Promise<string> {
  const path = join(WORK, `${megabytes}`, `${name}.pcap`);
  if (existsSync(path)) return path;
  const packets = packetsOf(readFileSync(inputFile("batches", megabytes)));
  const sent = packets
    .filter(({ length }) => length > HEADERS)
    .map(
      (packet): Sent => ({
        stream: 0,
        isFromClient: packet.readUInt16BE(38) === 9092,
        bytes: packet.subarray(HEADERS),
      }),
    );
  console.error(`Writing ${megabytes} MB of "${name}"`);
  const tcp = new TcpScript();
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.part`, Buffer.concat([PCAP_HEAD, ...tcp.handshake()]));
  const keyLog = await recordTls(sent, "1.3", ({ isFromClient, bytes }) =>
    appendFileSync(`${path}.part`, Buffer.concat(tcp.send(isFromClient ? "client" : "broker", bytes))),
  );
  appendFileSync(KEY_LOG, keyLog);
  renameSync(`${path}.part`, path);
  return path;
}
