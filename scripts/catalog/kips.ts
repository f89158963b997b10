/** Numbers of Kafka Improvement Proposals (KIPs), by the version that they added. */
export type KipsByVersion = Record<string, number[]>;

/** The start of a comment about a version: `Version 2`, `Versions 1 and 2`, `Starting in version 7`. */
const VERSION_HEAD = /(?:^|\s)(?:Starting (?:in|from|with) )?versions? (\d+)(?:(?: and |-| through )(\d+))?/i;

/** The start of a new statement. `See KIP-110.` still belongs to the previous one. */
const STATEMENT = /(?<=[.)])\s+(?=[A-Z])(?!See )|\s+(?=(?:Versions? \d|Starting (?:in|from|with) version \d))/;

/**
 * Returns the KIP numbers that a schema's comments name for each version. The number must be in the same statement as
 * the version. Nothing else is taken from Kafka's comments.
 * @param text the schema file from Kafka
 */
export function kipsByVersion(text: string): KipsByVersion {
  const found = new Map<number, Set<number>>();
  for (const statement of commentBlocks(text).flatMap((block) => block.split(STATEMENT))) {
    const head = VERSION_HEAD.exec(statement);
    if (!head || head.index > 0) continue;
    const first = Number(head[1]);
    const last = Number(head[2] ?? head[1]);
    for (const [, kip] of statement.matchAll(/\bKIP-(\d+)/g))
      for (let version = first; version <= last; version++) found.getOrInsert(version, new Set()).add(Number(kip));
  }
  const versions = [...found].sort(([a], [b]) => a - b);
  return Object.fromEntries(versions.map(([version, kips]) => [version, [...kips].sort((a, b) => a - b)]));
}

/** Combines the results for one message, oldest first. The newest numbers for a version are used. */
export function mergeKips(findings: readonly KipsByVersion[]): KipsByVersion {
  return Object.assign({}, ...findings);
}

/** Returns the comments that have their own lines as text. An empty comment line ends a block. */
function commentBlocks(text: string): string[] {
  const blocks: string[] = [];
  let block = "";
  for (const line of text.split("\n")) {
    const comment = /^\s*\/\/(.*)$/.exec(line)?.[1]?.trim() ?? "";
    if (comment !== "") block += `${block === "" ? "" : " "}${comment}`;
    else if (block !== "") {
      blocks.push(block);
      block = "";
    }
  }
  return blocks;
}
