/** Returns a test for whole names, in which `*` stands for any text. Unlike a RegExp, it never backtracks. */
export function compileWildcard(pattern: string): (name: string) => boolean {
  const [first = "", ...middle] = pattern.split("*");
  const last = middle.pop();
  if (last === undefined) return (name) => name === pattern;
  return (name) => {
    let end = first.length;
    for (const part of middle) {
      const start = name.indexOf(part, end);
      if (start < 0) return false;
      end = start + part.length;
    }
    return name.startsWith(first) && name.slice(end).endsWith(last);
  };
}
