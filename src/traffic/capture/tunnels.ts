import { findIp } from "./link-layer.ts";

const ETHERNET = 1;
const UDP = 17;
const GRE = 47;
/** IANA's port, and the default of Linux. */
const VXLAN_PORTS: ReadonlySet<number> = new Set([4789, 8472]);
const GENEVE_PORT = 6081;

/** IP protocols that can carry packets: IPv4, UDP, IPv6 and GRE. */
export const TUNNELS: ReadonlySet<number> = new Set([4, UDP, 41, GRE]);

/**
 * Finds the IP packet in the content of one of the {@link TUNNELS}. Returns -1 if it has none.
 * @source RFC 7348 for VXLAN, RFC 8926 for Geneve
 */
export function findInnerIp(view: DataView, at: number, end: number, protocol: number): number {
  // The inner IP and TCP headers alone need this much. Every field that is read here comes earlier.
  if (at + 40 > end) return -1;
  if (protocol === GRE) return findInGre(view, at, end);
  if (protocol !== UDP) return at;
  const port = view.getUint16(at + 2);
  if (VXLAN_PORTS.has(port)) return findIp(view, at + 16, end, ETHERNET);
  if (port !== GENEVE_PORT) return -1;
  return findByType(view, at + 16 + (view.getUint8(at + 8) & 63) * 4, end, view.getUint16(at + 10));
}

/** @source RFC 2890, and draft-foschiano-erspan */
function findInGre(view: DataView, start: number, end: number): number {
  const flags = view.getUint8(start);
  const type = view.getUint16(start + 2);
  const hasSequence = (flags & 0x10) !== 0;
  // The checksum, the key and the sequence number are optional.
  const at = start + 4 + (flags & 0x80 ? 4 : 0) + (flags & 0x20 ? 4 : 0) + (hasSequence ? 4 : 0);
  // ERSPAN type I has no sequence number and no header. Type II has both.
  if (type === 0x88be) return findIp(view, at + (hasSequence ? 8 : 0), end, ETHERNET);
  // The last bit of type III announces a second header.
  if (type === 0x22eb) return findIp(view, at + (view.getUint8(at + 11) & 1 ? 20 : 12), end, ETHERNET);
  return findByType(view, at, end, type);
}

function findByType(view: DataView, at: number, end: number, etherType: number): number {
  if (etherType === 0x6558) return findIp(view, at, end, ETHERNET);
  return etherType === 0x0800 || etherType === 0x86dd ? at : -1;
}
