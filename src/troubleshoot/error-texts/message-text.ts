import { quote, withoutMarkedSecrets } from "../../inspect/explanation/index.ts";
import type { Entry } from "./entry.ts";

const MAX_READ = 2_000;
const CAUSE = /^\s{0,40}(?:Caused by:?|nested exception is|\[cause\]:|--->|Exception in thread "[^"]{0,200}")/;
/** The message in a JSON record or in logfmt. */
const FIELD = /(?:"(?:message|msg)": ?|\bmsg=)"((?:[^"\\]|\\.){1,400})/;
/** All up to the level. The prefixes of collectors are gone already. */
const LEVEL = /^.{0,120}?\b(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL|SEVERE)\b\]?/;
/** One thing that a logger writes before a message: a time, a thread, a logger's name, or a separator. */
const PREFIX =
  /^\s{0,40}(?:%\d\|[\d.]{1,20}\|\w{1,20}\|[^|]{0,200}\||\[[^\]]{0,300}\]|\d[\d:.,/TZ+-]{0,40}(?=[\s:])|[a-z]\w{0,40}(?:\.[\w$]{1,80}){1,12}(?<!Exception|Error)(?=\s{0,40}[:[-])|[-:|,=>]{1,3})/;
/** Kafka's own format has the logger at the end. */
const SUFFIX = / \([a-z]\w{0,40}(?:\.[\w$]{1,80}){1,12}\)\s{0,8}$/;

/** Quotes the innermost exception of an entry, or else its first line without the logger's prefix. Secrets are hidden. */
export function quotedMessage({ root, head }: Entry): string {
  // The word that marks a secret can be in the part that is left out.
  const text = withoutMarkedSecrets((root ?? head).text.slice(0, MAX_READ));
  if (root) return quote(text.replace(CAUSE, "").trim());
  let message = FIELD.exec(text)?.[1] ?? text.replace(CAUSE, "").replace(LEVEL, "").replace(SUFFIX, "");
  while (PREFIX.test(message)) message = message.replace(PREFIX, "");
  return quote(message.trim() || text.trim());
}

/** Applications log the record next to its error. The numbers in its JSON or after `payload=` aren't Kafka's. */
export function withoutPayload(text: string): string {
  return text
    .replace(/\b(?:payload|value|key)=['"].{0,2000}/g, "")
    .replace(/\\?"\w{1,60}\\?": ?\d{1,20}/g, (member) => (/timeout|interval|max/i.test(member) ? member : ""));
}
