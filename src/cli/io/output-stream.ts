/** Standard output or standard error. Only a terminal may keep the bytes after `write` has returned. */
export interface OutputStream {
  write(content: string | Uint8Array, done?: (error?: Error | null) => void): void;
  /** Number of bytes that aren't written yet. */
  writableLength?: number;
  isTTY?: boolean | undefined;
  columns?: number | undefined;
  fd?: number;
}
