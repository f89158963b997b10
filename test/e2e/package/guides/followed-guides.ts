/** The pages whose steps a test follows with the installed package. `test/manual.test.ts` runs the commands of the others. */
export const FOLLOWED_GUIDES: readonly string[] = [
  "fix-an-encoder",
  "test-a-broker",
  "codecs",
  "clients",
  "adapters",
  "library",
  "test-an-application",
].map((name) => `docs/${name}.md`);

/** The pages that a test in `test/e2e/kafka/` follows, because they need real Kafka. */
export const KAFKA_GUIDES: readonly string[] = ["docs/existing-client.md", "docs/test-a-cluster.md"];
