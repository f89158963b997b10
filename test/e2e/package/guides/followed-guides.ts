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
