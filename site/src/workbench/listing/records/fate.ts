import type { RecordStory, StoryStep } from "../../../../../src/troubleshoot/story/index.ts";

/** Says in one word what went wrong with a record, in the order of its story's verdict. Undefined if nothing did. */
export function fateOf({ offsets, steps }: Pick<RecordStory, "offsets" | "steps">): string | undefined {
  const problems = steps.filter(({ tone }) => tone === "problem");
  const count = (kind: StoryStep["kind"]): number => problems.filter((step) => step.kind === kind).length;
  const copies = offsets.length - count("lost");
  if (copies === 0 && count("lost") > 0) return "lost";
  if (count("transaction") > 0 || steps.some(({ kind }) => kind === "dropped")) return "aborted";
  if (copies > 1) return "duplicated";
  if (steps.some(({ kind }) => kind === "confirmed")) return count("rejected") > 0 ? "retried" : undefined;
  if (count("unconfirmed") > 0) return "unconfirmed";
  return count("rejected") > 0 ? "rejected" : undefined;
}
