/** Writes a flag with its value. A value that begins with a minus would be read as a flag. */
export function shellFlag(flag: string, value: string): string {
  return `${flag}${value.startsWith("-") ? "=" : " "}${shellWord(value)}`;
}

/** Returns a path that a command doesn't read as a flag. A single minus stays standard input. */
export function pathArgument(path: string): string {
  return /^-./s.test(path) ? `./${path}` : path;
}

/** Writes an argument of a command that can be copied. Single quotes keep it as it is, in sh and in PowerShell. */
export function shellWord(word: string): string {
  const isWindows = process.platform === "win32";
  if (/^[\w./:@+-]+$/.test(isWindows ? word.replaceAll("\\", "/") : word)) return word;
  return `'${word.replaceAll("'", isWindows ? "''" : "'\\''")}'`;
}
