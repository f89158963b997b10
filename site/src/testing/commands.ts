/** The commands of the page "Test". The text files next to this one have their output, and tests compare the two. */
export const TEST_COMMANDS = {
  broker: "kwire test broker localhost:9092",
  codec: "kwire test codec -- node adapter.mjs",
  client: "kwire test client --only producer/idempotence/one-partition-rejected -- node adapter.mjs",
} as const;
