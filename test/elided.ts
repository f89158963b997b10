/** A line `…` in a block stands for any lines. Returns the block if the output fits it, and otherwise the output. */
export function elided(output: string, block: string): string {
  const parts = block.split(/^…\n/m).map((part) => part.replace(/[^\w\s]/g, "\\$&"));
  return new RegExp(`^${parts.join("(?:.*\\n)+")}$`).test(output) ? block : output;
}
