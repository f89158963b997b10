import { LIBRARIES, type Library } from "../advice/index.ts";

/** The start of a cause or a step, such as "With SCRAM:" or "In Java,". */
const CONDITION = /^(?:With|In) (?:[\w ,-]{1,40}:|[^:,]+)/;
/** The name of each SASL mechanism in a condition, and its signs in an error. */
const MECHANISMS: Readonly<Record<string, RegExp>> = {
  PLAIN: /\bPLAIN\b|PlainLoginModule/,
  SCRAM: /\bSCRAM\b|ScramLoginModule/,
  OAUTHBEARER: /OAUTHBEARER/i,
  Kerberos: /\bGSS(?:API)?\b|Krb/,
  // Other libraries than Java's send IAM's token with OAUTHBEARER.
  "AWS IAM": /\bIAM\b|AWS_MSK_IAM|OAUTHBEARER|\[[\da-f-]{36}\]: Access denied/,
};

/**
 * Whether a text's condition names other libraries, error codes or SASL mechanisms than the reader's error shows.
 * @param errors the codes of the situation
 */
export function isRuledOut(
  text: string,
  library: Library | undefined,
  line: string,
  errors: readonly string[],
): boolean {
  const condition = CONDITION.exec(text)?.[0];
  if (condition === undefined) return false;
  const contradicts = (names: readonly string[], isShown: (name: string) => boolean): boolean => {
    const required = names.filter((name) => condition.includes(name));
    return required.length > 0 && names.some(isShown) && !required.some(isShown);
  };
  return (
    contradicts(LIBRARIES, (name) => name === library) ||
    contradicts(errors, (name) => line.includes(name)) ||
    contradicts(Object.keys(MECHANISMS), (name) => MECHANISMS[name]!.test(line))
  );
}
