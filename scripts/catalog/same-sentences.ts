import type { FieldSchema, MessageSchema } from "../../src/core/schema/index.ts";

/** Descriptions by message and dotted path. */
export type Descriptions = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** A description that Kafka has word for word. */
export interface SameSentence {
  message: string;
  path: string;
  text: string;
}

/**
 * Returns the descriptions that are a sentence of Kafka's own schemas, for any field. Capitals, punctuation and white space
 * are ignored. Texts of one or two words, such as "Topic name.", don't count.
 */
export function sameSentences(descriptions: Descriptions, schemas: Iterable<MessageSchema>): SameSentence[] {
  const theirs = new Set<string>();
  for (const schema of schemas) {
    const lists = [schema.fields, ...schema.commonStructs.map(({ fields }) => fields)];
    for (const about of lists.flatMap((fields) => fields.flatMap(sentencesOf))) {
      const words = bare(about);
      if (words.split(" ").length > 2) theirs.add(words);
    }
  }
  return Object.entries(descriptions).flatMap(([message, words]) =>
    Object.entries(words)
      .filter(([, text]) => theirs.has(bare(text)))
      .map(([path, text]) => ({ message, path, text })),
  );
}

function sentencesOf({ about, fields }: FieldSchema): string[] {
  return [about, ...fields.flatMap(sentencesOf)];
}

function bare(text: string): string {
  return text
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, " ")
    .trim();
}
