import type { NewRecord } from "../../../src/core/records/index.ts";
import { encodeUtf8 } from "../../../src/core/wire/index.ts";

// What all guides have in common, so that a reader meets the same bytes again.

/** The client ID of the reader's program. */
export const clientId = "my-app";

/** The ID of the topic `orders`. */
export const topicId = "5L6g3nShT-eMCtK--X86sw";

/** The time of the first record: midnight on January 1, 2026, in UTC. */
export const midnight = 1767225600000n;

/** The first record of `orders`. */
export const order = {
  timestamp: midnight,
  key: encodeUtf8("order-1"),
  value: encodeUtf8('{"total":10}'),
} satisfies NewRecord;
