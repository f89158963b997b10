/** The commands of the page "Test". The text files next to this one have their output, and tests compare the two. */
export const TEST_COMMANDS = {
  broker: "kwire conformance localhost:9092 --suite latest --allow-changes",
  codec: "kwire conformance --codec --suite latest -- node codec.mjs",
  client: "kwire conformance --client --suite latest -- node client.mjs",
} as const;
