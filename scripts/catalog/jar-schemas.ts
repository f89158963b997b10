import { readFileSync } from "node:fs";
import { strFromU8, unzipSync } from "fflate";
import { loadSchema, type MessageSchema } from "../../src/core/schema/index.ts";

/** A schema and its jar. */
export interface JarSchema {
  /** `kafka-clients`. */
  artifact: string;
  /** Path in the jar: `common/message/VoteRequest.json`. */
  file: string;
  schema: MessageSchema;
}

/** Returns the message schemas of a jar, sorted by path. */
export function readJarSchemas(artifact: string, path: string): JarSchema[] {
  const files = unzipSync(readFileSync(path), {
    filter: ({ name }) => /^(?:common\/)?(?:message|metadata)\/\w+\.json$/.test(name),
  });
  return Object.keys(files)
    .sort()
    .map((file) => ({ artifact, file, schema: loadSchema(strFromU8(files[file]!), file) }));
}
