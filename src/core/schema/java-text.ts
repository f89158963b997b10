/**
 * Trims a text like Java's `String.trim`: it removes control characters and spaces up to U+0020 at both ends.
 * JavaScript's `trim` also removes no-break spaces and byte-order marks, which Kafka's generator rejects.
 */
export function trimJava(text: string): string {
  let start = 0;
  let end = text.length;
  while (start < end && text.charCodeAt(start) <= 0x20) start++;
  while (end > start && text.charCodeAt(end - 1) <= 0x20) end--;
  return text.slice(start, end);
}

/** Quotes a text for a problem's message. Long texts are truncated. */
export function quote(text: string): string {
  return JSON.stringify(text.length > 60 ? `${text.slice(0, 57)}...` : text);
}
