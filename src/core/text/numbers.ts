/** `8300 bytes`, `1 element`: for a size or a count that a reader compares with a field. Otherwise use {@link amountOf}. */
export function counted(n: number, noun: string): string {
  return `${n} ${nounFor(n, noun)}`;
}

/** `31,556`. The first call of `toLocaleString` takes longer than reading a small capture. */
export function grouped(value: number): string {
  return value < 1000 ? String(value) : `${grouped(Math.floor(value / 1000))},${String(value % 1000).padStart(3, "0")}`;
}

/** `12,400`. */
export function amount(value: number): string {
  return grouped(Math.round(value));
}

/** `1 record`, `12,400 records`. */
export function amountOf(value: number, noun: string): string {
  return `${amount(value)} ${nounFor(Math.round(value), noun)}`;
}

/** `2.5`, `62`: a number per second. */
export function rate(perSecond: number): string {
  return perSecond < 9.95 ? perSecond.toFixed(1) : amount(perSecond);
}

/** `once`, `3 times`. */
export function times(count: number): string {
  return count === 1 ? "once" : count === 2 ? "twice" : `${amount(count)} times`;
}

function nounFor(count: number, noun: string): string {
  return count === 1 ? noun : noun.endsWith("ch") ? `${noun}es` : `${noun}s`;
}
