/** Puts a name from the traffic in backticks. A backtick in the name is written as an escape. */
export function quoted(name: string): string {
  return `\`${name.replaceAll("`", "\\x60")}\``;
}

/** Names with their kind: topic `orders`, or topics `a` and `b`. */
export function named(kind: string, names: string | readonly (string | undefined)[]): string {
  const all = [...new Set([names].flat())].filter((name) => name !== undefined);
  return `${kind}${all.length > 1 ? "s" : ""} ${listed(all.map(quoted))}`;
}

/** Makes the start of a sentence from a text that begins with a word of ours. */
export function capital(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** `a`, `a and b`, `a, b, c and 4 more`. Each name counts once. */
export function listed(all: readonly (string | number | undefined)[]): string {
  const names = [...new Set(all.filter((name) => name !== undefined))];
  const last = names.length > 4 ? `${names.splice(3).length} more` : names.pop();
  return names.length === 0 ? String(last) : `${names.join(", ")} and ${last}`;
}

/** A client's share of a rule's hits: 3 at client `shop`. */
export function describeHits({ clientId, hits }: { clientId: string; hits: number }): string {
  return `${hits} at ${clientId ? named("client", clientId) : "an unknown client"}`;
}
