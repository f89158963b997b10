import { withoutEscapes } from "./escapes.ts";

/** The text that replaces a secret. */
export const HIDDEN = "[hidden]";

/** Words that announce a secret, also as a part of a longer name. Kafka's own API keys are numbers or constants. */
const SECRET_WORD = new RegExp(
  [
    "pass[ _-]?(?:w(?:[o0]r)?[dt]|phrase|code)|pwd|secret|token|credential|\\bcreds\\b|(?:store|key|db|user|admin|smtp)pass|[sr]k_(?:live|test)_|\\bgh[opsur]_|\\bxox[abprs]-|hooks\\.slack\\.com/|bearer|authorization|signature|cookie|jwt|hmac[ =:]|jaas|user[._]?info",
    "(?:private|access|account|shared|master|signing|encryption|license|keystore|ssh|auth)[ ._-]?key|key[._]pem",
    String.raw`api[ ._-]?key(?!\W{1,3}(?:\d{1,5}|[a-z_]{4,30}(?=, apiVersion))[.,:)]?(?!\S))|identified by`,
    "kennwort|contraseña|senha|mot de passe|wachtwoord|hasło|пароль|токен|密码|密碼|密钥|口令|令牌|パスワード|비밀번호",
  ].join("|"),
  "giu",
);
/** Other starts of a secret. Each match ends where the secret begins. */
const SECRET_STARTS: readonly RegExp[] = [
  // Words that are too short or too common to count in a sentence.
  /(?:[pP]ass|PASS|[aA]uth(?<=[cC][aA]uth)|(?<![A-Za-z])(?:pw|PW|pin|PIN|psk|otp|[sS]ig|sas|salt|[aA]uth|AUTH)|(?<=[a-z])(?:Pass|Pw|Pin|Auth)|(?<=\w[._-])(?:key|KEY)|(?<!api |API |[\w.-])[kK]ey|\bsession(?:_?[iI]d)?(?=\W{1,3}\w{0,99}[A-Za-z]))(?:["']? ?[=:>]| (?=["']))/,
  // HTTP's logins, a user in a broker's JAAS setting, Oracle's addresses, and flags of curl and of database clients.
  /\b(?:Basic|BASIC|Digest|Negotiate|NTLM) (?=\S{0,99}[A-Z\d=])|\buser_\w{1,50}=|\bjdbc:oracle:|(?<!\S)(?:-[upa]|--user|--pass)(?![a-z]{2,20}\b)|(?<!\S)-u(?=\w{1,50} -p)|\bPW /,
  // Java quotes a part of a JAAS setting that it can't parse, and any value that it rejects.
  /Value not specified for key|Invalid login module control flag|Invalid value/,
];
/** Ordinary messages go on with these after a secret's word: "password authentication failed". No other word is shown there. */
const ORDINARY =
  /^(?: (?:a|an|and|are|authentication|be|been|cannot|could|denied|does|empty|endpoint|error|expired|failed|for|found|from|has|have|in|incorrect|invalid|is|match|mismatch|missing|must|no|not|null|of|or|provided|rejected|request|required|revoked|set|the|to|user|valid|validation|verification|was|were|with|wrong)(?![^\s.,:;)]|\S\S)){0,12}/;
/** The rest of a name, and the start of one. */
const NAME_END = /^[\w.$-]{0,250}/;
const NAME_START = /(?<![\w.$-])[\w.$-]*$/;
/** The text before the name of a topic, a group or a client. */
const LABEL = /(?:\b(?:topics?|partitions?|group|client)(?:[._ ]?id)?["']?[=: ]{1,2}[["'`]{0,2}|record\(s\) for )$/i;
/** A secret can come before its word: "x7" is not a valid password. */
const SUBJECT = /(?<!\S)(?:["'`]{1,8}[^"'`]{1,300}["'`]{1,8}|[A-Za-z]{1,50}\d[^\s.:/-]{0,50})(?= (?:is|was|as)\b)/g;
const PORT = /^:\d{2,5}(?=$|[\s,;:./)\]}>"'`])/;
const PEM = /(-----BEGIN [A-Z ]{1,40}-----)(?:[^-]|-(?!----END)){0,20000}/g;
/** The login in an address. A password can have any character, so it goes up to the last `@`. */
const LOGIN = new RegExp(
  [
    String.raw`(?<=\w://)[^\s/:]{0,99}:(?!\d{2,5}(?:[\s,]|/[^\s@]{0,300}\s)).{0,300}(?=@)`,
    String.raw`(?<=\w://)\S{1,300}(?=@)`,
    // Databases have addresses without a scheme. Kerberos' names look the same, but have a host and a realm in capitals.
    String.raw`(?<![^\s"'=(])[\w.-]{1,99}[:/](?![/\s])(?:.{1,200}(?=@tcp\()|\S{1,200}(?=@(?![A-Z]{1,63}\.[A-Z])[\w/])|(?<=:)\S{1,200}(?=@\w)|[^\s.@]{1,200}(?=@\w))`,
  ].join("|"),
  "g",
);

/** A name with its value, as in settings, URLs, JSON and XML. */
const PAIR =
  /(?<![\w.-])([\w.-]{1,99})(["'] ?: ?| ?=>? ?|(?<=\{[^{}]{1,150}): ?|>(?=[^<]{1,300}<\/))("[^"]{0,300}"?[^\s,}]{0,300}|'[^']{0,300}'?[^\s,}]{0,300}|(?![{[(])\S{1,300})/g;
/** Names whose values say where or what went wrong. */
const HARMLESS_NAME =
  /(?:topics?|partitions?|offset|group|client|node|broker|host|servers?|addr(?:ess)?|port|user(?:name)?|type|class|state|status|name|ur[il]|error|message|msg|reason|str|version|field|table|column|path|file|method|mechanism|protocol|size|length|count|bytes|crc|epoch|timestamp)(?:[._-]?(?:id|name))?$/i;
const HARMLESS_VALUE =
  /^["']?(?:-?\d{1,7}(?:\.\d{1,3})?(?:ms|s)?|\w{1,2}|true|false|null|None|[A-Z]{0,30}(?:_[A-Z]{1,30}){1,9}|\[hidden\]\S*)["']?(?:[,;.)\]}>'"]{0,9}$|[,;&]["']?\w{1,99}["']?[=:])/;
const TOKEN = /[\w+/-]{10,}(?:={1,2}(?![^\s"',;)]))?/g;
const GENERATED = /(?<![^\s"'(])[\w!#$%&*?^~]{8,64}(?![^\s"'),.])/g;
const SYLLABLE = /[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\d+/g;

/**
 * Removes the secrets that a text marks as such: the rest of a line after a secret's word, logins in addresses, and PEM.
 * It decodes escapes first. Use it before you take a fact from a text, such as an address.
 */
export function withoutMarkedSecrets(text: string): string {
  const shown: string[] = [];
  let isValueNext = false;
  for (const line of readable(text).replace(PEM, `$1 ${HIDDEN}`).split("\n")) {
    const own = withoutLogins(line);
    const start: number = isValueNext ? 0 : secretStart(own);
    shown.push(start < 0 ? own : withoutRest(own, start));
    // YAML and properties files can go on in the next line.
    isValueNext =
      start >= 0 &&
      (own.endsWith("\\") || /^[\s"':=|>-]{0,9}$/.test(own.slice(start))) &&
      /[:=|>\\]\s?$/.test(own.slice(-2));
  }
  return shown.join("\n");
}

/**
 * Removes everything that may be a secret from a text that is quoted. No list has all names of secrets, so it also removes
 * the values of names that aren't known to be harmless, and words that look random.
 */
export function withoutSecrets(text: string): string {
  return withoutMarkedSecrets(text).split("\n").map(withoutDoubtful).join("\n");
}

/** Whether a text has the mark of a secret. */
export function hasMarkedSecret(text: string): boolean {
  return withoutMarkedSecrets(text).includes(HIDDEN);
}

function readable(text: string): string {
  return withoutEscapes(text)
    .replace(/(?!\p{Bidi_Control})\p{Cf}/gu, "")
    .replace(/[\uff01-\uff5e]/g, (wide) => (/[，；！？（）]/.test(wide) ? wide : wide.normalize("NFKC")));
}

function withoutRest(line: string, start: number): string {
  const [before, rest] = [line.slice(0, start).replace(SUBJECT, HIDDEN), line.slice(start)];
  return /[\p{L}\p{N}]/u.test(rest) ? `${before.trimEnd()} ${HIDDEN}` : before + rest;
}

function withoutLogins(line: string): string {
  if (!line.includes("@")) return line;
  // If a login has a secret's word, the secret can go on after the `@`.
  const marked = [...line.matchAll(LOGIN)].find(([login]) => secretStart(login) >= 0);
  return (marked ? line.slice(0, marked.index) + HIDDEN : line).replace(LOGIN, HIDDEN);
}

/** Returns where the first secret of a line can begin, or -1. */
function secretStart(line: string): number {
  const starts = SECRET_STARTS.map((pattern) => pattern.exec(line)).flatMap((found) =>
    found ? [found.index + found[0].length] : [],
  );
  for (const { 0: word, index } of line.matchAll(SECRET_WORD)) {
    const end = index + word.length;
    const after = line.slice(end, end + 500);
    const tail = NAME_END.exec(after)![0];
    if (isNameOfThing(line.slice(Math.max(index - 300, 0), index), tail, after.slice(tail.length))) continue;
    // The rest of the name stays, unless it may be the secret itself.
    const nameLength =
      /^(?:[._-]?[A-Za-z][a-z]{0,15}|_[A-Z]{1,15}){0,4}$/.test(tail) && tail.length < 30 ? tail.length : 0;
    const isAssigned = /^["']? ?[=:]/.test(after.slice(nameLength));
    const kept = isAssigned ? nameLength : /^s?/.exec(after)![0].length;
    starts.push(end + kept + (/^["']? ?[=:]/.exec(after.slice(kept)) ?? ORDINARY.exec(after.slice(kept)))![0].length);
    break;
  }
  return starts.length > 0 ? starts.reduce((a, b) => Math.min(a, b)) : -1;
}

/** Whether a secret's word is only a part of the name of an error, a folder, a thread, a host, a topic, a group or a client. */
function isNameOfThing(before: string, tail: string, after: string): boolean {
  if (/(?:Exception|Error|_FAILED|_EXPIRED|_NOT_FOUND)\.?$/.test(tail) && !/^["']? ?=/.test(after)) return true;
  // A folder of a path, as in /etc/kafka/secrets/client.jks, or a thread in brackets.
  if (/(?:^|[\s"'(:=])\/[\w./-]{0,200}\/$/.test(before) && tail === "s" && after.startsWith("/")) return true;
  if (before.endsWith(" [") && /-\d{1,4}$/.test(tail) && after.startsWith("] ")) return true;
  if (/^=(?:UNKNOWN|INVALID|LEADER|TOPIC)_[A-Z_]{5}/.test(after)) return true;
  if (/[.-](?!value$|key$)\w/.test(tail) && (PORT.test(after) || /^\/[\d.]{7,15}:\d/.test(after))) return true;
  const label = before.replace(NAME_START, "");
  // "client secret" isn't the name of a client.
  const isWord = /\b(?:client|group) [a-z]{0,20}$/i.test(before) && !/[.-]\w/.test(tail);
  return LABEL.test(label) && !isWord && !/^["']? ?=|^["']?: ?\S/.test(after.replace(PORT, ""));
}

function withoutDoubtful(line: string): string {
  const withoutPasswords = withoutUnknownValues(line).replace(GENERATED, (word) =>
    looksGenerated(word) ? HIDDEN : word,
  );
  return withoutPasswords.replace(TOKEN, (token, index: number, all: string) => {
    const isAddress = PORT.test(all.slice(index + token.length).replace(NAME_END, ""));
    const isNamed = isAddress || LABEL.test(all.slice(Math.max(index - 300, 0), index).replace(NAME_START, ""));
    return !isNamed && looksRandom(token) ? HIDDEN : token;
  });
}

function withoutUnknownValues(line: string): string {
  let shown = "";
  let from = 0;
  PAIR.lastIndex = 0;
  for (let pair = PAIR.exec(line); pair; pair = PAIR.exec(line)) {
    const [, name = "", , value = ""] = pair;
    const start = PAIR.lastIndex - value.length;
    const isLogin = /^["']?\w{1,99}:(?!\d|\/\/)\S/.test(value);
    if ((HARMLESS_NAME.test(name) && !isLogin) || HARMLESS_VALUE.test(value)) {
      // The value can have further pairs, as the query of a URL has.
      PAIR.lastIndex = start;
      continue;
    }
    shown += line.slice(from, start) + HIDDEN;
    from = PAIR.lastIndex;
  }
  return shown + line.slice(from);
}

/** Generators of passwords mix letters of both cases with digits and signs, or write letters that nobody can pronounce. */
function looksGenerated(word: string): boolean {
  if (/^[a-z]{12,}$/.test(word))
    return /[^aeiouy]{6}/.test(word) || word.replace(/[^aeiouy]/g, "").length < word.length / 5;
  const hasSign = /[!#%&*?^~]\w/.test(word);
  return hasSign && /[a-z]/.test(word) && /[A-Z]/.test(word) && word.length / word.match(SYLLABLE)!.length < 3.5;
}

/** Names are made of words. Keys change between digits, capitals and small letters all the time, or have no words at all. */
function looksRandom(token: string): boolean {
  if (
    /[\da-f]{8}(?:-[\da-f]{4}){3}-/i.test(token) ||
    (token.endsWith("=") && token.length % 4 === 0 && /[A-Z]/.test(token))
  )
    return true;
  const runs = token.split(/[_+/=-]/);
  const isMixed = (run: string): boolean => /[a-z]/.test(run) && /[A-Z]/.test(run);
  const whole = runs.join("");
  return [...runs, ...(isMixed(whole) && whole.length >= 20 ? [whole] : [])].some((run) => {
    if (run.length < 10) return false;
    if (!isMixed(run) && run.length >= (/\d\D|\D\d/.test(run) ? 16 : 24)) return true;
    const syllableLength = run.length / run.match(SYLLABLE)!.length;
    return syllableLength < (/\d/.test(run) ? 3 : 2.5) + (run.length >= 20 ? 0.5 : 0);
  });
}
