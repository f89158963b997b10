/** `83 bytes`, `1 element`. */
export function counted(n: number, noun: string): string {
  return `${n} ${noun}${n === 1 ? "" : "s"}`;
}

/** `31,556`. The first call of `toLocaleString` takes longer than reading a small capture. */
export function grouped(value: number): string {
  return value < 1000 ? String(value) : `${grouped(Math.floor(value / 1000))},${String(value % 1000).padStart(3, "0")}`;
}
