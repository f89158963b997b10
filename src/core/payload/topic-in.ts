import type { Node } from "../trace/index.ts";

const NAME_KEYS = ["name", "topic", "topicName"];

/** Returns the topic that a struct of a message names, such as an element of a Fetch response's `responses`. */
export function topicIn({ children }: Node, topicNameOf?: (topicId: string) => string | undefined): string | undefined {
  for (const { of, value } of children) {
    if (of.kind !== "field" || typeof value !== "string" || value === "") continue;
    if (NAME_KEYS.includes(of.key)) return value;
    if (of.key === "topicId") return topicNameOf?.(value);
  }
  return undefined;
}
