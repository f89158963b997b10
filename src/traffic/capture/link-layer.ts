/** The header before an IP packet, and the position of its EtherType if it has one. */
interface LinkHeader {
  size: number;
  typeAt?: number;
}

const RAW_IP: LinkHeader = { size: 0 };

/**
 * Link types by number.
 * @source https://www.tcpdump.org/linktypes.html
 */
const LINK_TYPES: Readonly<Record<number, LinkHeader>> = {
  // BSD loopback. The address family differs between systems, and the IP packet says its version itself.
  0: { size: 4 },
  1: { size: 14, typeAt: 12 },
  12: RAW_IP,
  14: RAW_IP,
  101: RAW_IP,
  108: { size: 4 },
  // Linux cooked capture, v1 and v2.
  113: { size: 16, typeAt: 14 },
  228: RAW_IP,
  229: RAW_IP,
  276: { size: 20, typeAt: 0 },
};

/** Link types whose header has no fixed size. macOS writes PKTAP as 149. */
const WRAPPERS: Readonly<Record<number, typeof findInNflog>> = { 149: findInPktap, 239: findInNflog, 258: findInPktap };
const NFLOG_PAYLOAD = 9;

const IPV4 = 0x0800;
const IPV6 = 0x86dd;
/** 802.1Q, 802.1ad, and the number that QinQ had before. Each tag is 4 bytes long. */
const isVlan = (type: number): boolean => type === 0x8100 || type === 0x88a8 || type === 0x9100;

/** Whether packets of a link type can be read. */
export function isKnownLink(linkType: number): boolean {
  return linkType in LINK_TYPES || linkType in WRAPPERS;
}

/** Finds the IP packet in a packet. Returns -1 if it has none. */
export function findIp(view: DataView, start: number, end: number, linkType: number): number {
  const link = LINK_TYPES[linkType];
  if (!link) return WRAPPERS[linkType]?.(view, start, end) ?? -1;
  const { size, typeAt } = link;
  let at = start + size;
  if (typeAt === undefined) return at;
  if (at > end) return -1;
  let type = view.getUint16(start + typeAt);
  for (; isVlan(type) && at + 4 <= end; at += 4) type = view.getUint16(at + 2);
  return type === IPV4 || type === IPV6 ? at : -1;
}

function findInPktap(view: DataView, start: number, end: number): number {
  if (start + 12 > end) return -1;
  const linkType = view.getUint32(start + 8, true);
  return linkType in LINK_TYPES ? findIp(view, start + view.getUint32(start, true), end, linkType) : -1;
}

function findInNflog(view: DataView, start: number, end: number): number {
  for (let at = start + 4; at + 4 <= end;) {
    // Attributes have the byte order of their host. The first one shows it, because its type is below 256.
    const isLittleEndian = view.getUint8(start + 6) !== 0;
    if (view.getUint16(at + 2, isLittleEndian) === NFLOG_PAYLOAD) return at + 4;
    at += Math.max(4, (view.getUint16(at, isLittleEndian) + 3) & ~3);
  }
  return -1;
}
