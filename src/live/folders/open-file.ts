import { closeSync, openSync } from "node:fs";

/** Opens a file, for `using`. The flags and the mode are those of `openSync`. */
export function openFile(path: string, flags: string, mode?: number): Disposable & { fd: number } {
  const fd = openSync(path, flags, mode);
  return { fd, [Symbol.dispose]: () => closeSync(fd) };
}
