/** The pages whose steps a test follows with the installed package. `test/manual.test.ts` runs the commands of the others. */
export const FOLLOWED_GUIDES: readonly string[] = [
  "command",
  "conformance",
  "codecs",
  "clients",
  "adapters",
  "library",
  "verdict",
].map((name) => `docs/${name}.md`);
