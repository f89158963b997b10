/** Words that say nothing about a problem. */
const FILLER = stemsOf(
  `a after all always am an and any are at be been being but by can did do does error for from get getting gets got has
   have help how i in into is issue it its just kafka keep me my of on or our please problem seem so some sometimes
   still suddenly that the their them there they this to very we were was what when why will with work`,
);

/** The first word of each row stands for the others. */
const SYNONYMS: ReadonlyMap<string, string> = new Map(
  [
    "record message event data",
    "missing miss lost lose losing loss disappear gone vanish dropped",
    "duplicate twice double",
    "stuck hang hung frozen freeze stall stopped blocked",
    "connect connection reach",
    "login authenticate authentication logon",
    "access permission acl authorization authorize",
    "refused denied rejected",
    "consumer consume",
    "producer produce publish publisher",
    "slow slowly latency",
    "fail failure",
    "not nothing",
    "tls ssl",
    "certificate cert",
    "large big",
    "broker server",
  ].flatMap((row) => {
    const stems = [...stemsOf(row)];
    return stems.map((stem) => [stem, stems[0]!]);
  }),
);

/** Returns the stems of a text's words. A name like `RebalanceTimeoutMs` or `DUPLICATE_VOTER` stays one word. */
export function stemsOf(text: string): Set<string> {
  const plain = text.toLowerCase().replace(/\b(?:can['’]?t|can ?not|unable to|fail(?:s|ed) to)\b/g, "cannot");
  return new Set(plain.match(/\w+/g)?.map(stemOf));
}

/** Returns the stems that tell problems apart, with one stem for words that mean the same. */
export function termsOf(text: string): Set<string> {
  const plain = text
    .toLowerCase()
    .replace(/^kafka (?=is|keeps|won|does|fails|down|crash)/, "broker ")
    .replace(/\b(?:(?:does|do|did|is|are|wo)n['’]?t|no|never)\b/g, "not")
    .replace(/\bnot (?:arriv(?:e|es|ed|ing)|show(?:s|ing)? up)\b/g, "missing")
    .replace(/\bcould(?:n['’]?t| not)\b/g, "cannot")
    .replace(/\b(?:log|sign) in\b/g, "login")
    .replace(/\btim(?:e|es|ed|ing) out\b/g, "timeout");
  const stems = [...stemsOf(plain)].filter((stem) => stem.length > 1 && !FILLER.has(stem));
  return new Set(stems.map((stem) => SYNONYMS.get(stem) ?? stem));
}

/** `rebalance`, `rebalances` and `rebalancing` have the same stem, and so do `lag` and `lagging`. */
function stemOf(word: string): string {
  return word.replace(/(?<=\w{3})(?:ing|ed|es|e|s)$/, "").replace(/(\w)\1$/, "$1");
}
