// Generated code for a message that isn't a request or a response says in which field bytes end.
import { consumerProtocolAssignmentV0 as codec } from "./consumer-protocol-assignment.ts";

const bytes = codec.encode({ assignedPartitions: [{ topic: "orders", partitions: [1, 2] }], userData: new Uint8Array(2) });
for (let end = 0; end < bytes.length; end++) {
  try {
    codec.decode(bytes.subarray(0, end));
  } catch (error) {
    const { code, path } = error as { code: string; path: string };
    console.log(end, code, path);
  }
}
