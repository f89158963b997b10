/**
 * Gets the packets of a file in order.
 * @param bytes hold the packet from `start` to `end`, and are valid until the call returns
 * @param linkType what the packet begins with, as a number of https://www.tcpdump.org/linktypes.html
 * @param time microseconds since 1970, with a fraction; NaN if the file has none
 */
export type OnPacket = (
  bytes: Uint8Array,
  view: DataView,
  start: number,
  end: number,
  linkType: number,
  time: number,
) => void;

/** Maximum size of a packet or block. The size in a damaged file can be anything. */
export const MAX_RECORD = 0x1000_0000;
