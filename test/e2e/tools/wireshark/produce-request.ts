/** A Produce request of version 3 for one partition. */
export function produceRequest(records: string): Buffer {
  const body = "0000 0003 00000001 0001 61 ffff ffff 00000000 00000001 0001 74 00000001 00000000".replaceAll(" ", "");
  const frame = Buffer.from(`00000000${body}00000000${records}`, "hex");
  frame.writeInt32BE(frame.length - 4, 0);
  frame.writeInt32BE(records.length / 2, 4 + body.length / 2);
  return frame;
}
