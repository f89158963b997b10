import { closeSync, fchmodSync, openSync, statSync } from "node:fs";
import { KwireError } from "../../../core/error/index.ts";
import { counted } from "../../../core/text/index.ts";
import { Recording } from "../../../live/record/index.ts";
import { QueuedOutput } from "../../io/queued-output.ts";
import { BAD_INPUT } from "../../io/report.ts";
import type { Terminal } from "../../io/terminal.ts";
import type { TapView } from "./tap-view.ts";

/** With more bytes waiting for the disk, frames are left out. */
const MAX_QUEUED_BYTES = 1 << 25;

interface RecordingFile {
  path: string;
  fd: number;
}

/** Records the traffic into a file. */
export function fileView(terminal: Terminal, { path, fd }: RecordingFile, showSecrets: boolean): TapView {
  let failure: string | undefined;
  const file = new QueuedOutput({ fd, write() {} }, ({ code }) => {
    failure = code === "ENOSPC" ? "the disk is full" : `the file can't be written (${code})`;
    terminal.warn(`${path}: ${failure}. The recording has stopped, and the traffic goes on.`);
  });
  const isFull = (): boolean => failure !== undefined || file.writableLength > MAX_QUEUED_BYTES;
  const recording = new Recording({ write: (bytes) => file.keep(bytes), isFull }, showSecrets);
  return {
    add: (event) => recording.add(event),
    addToken: (connection, token, time) => recording.addToken(connection, token, time),
    skipResponse: (connection, size) => recording.skipResponse(connection, size),
    async end() {
      this.isStuck = !(await file.isRead());
      if (this.isStuck) failure = "its disk or its reader has stopped";
      else closeSync(fd);
      const { droppedCount, hosts } = recording;
      if (failure !== undefined || droppedCount > 0) terminal.exitCode = BAD_INPUT;
      if (failure !== undefined) terminal.warn(`${path} is incomplete: ${failure}`);
      else if (droppedCount > 0)
        terminal.warn(
          `${path} lacks ${counted(droppedCount, "message")}: the recording couldn't keep up with the traffic`,
        );
      else terminal.note(`Wrote ${path}.`);
      for (const [name, address] of [...hosts].slice(0, 20)) terminal.note(`  In the file, ${address} is ${name}.`);
    },
  };
}

/**
 * Creates a file that only its owner can read.
 * @throws KwireError `file` if it exists, or can't be created
 */
export function createRecordingFile(path: string): RecordingFile {
  try {
    // A pipe or a device has nothing to lose.
    const old = statSync(path, { throwIfNoEntry: false });
    const fd = openSync(path, old?.isFile() && old.size > 0 ? "wx" : "w", 0o600);
    if (old?.isFile()) fchmodSync(fd, 0o600);
    return { path, fd };
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    const reason =
      code === "EEXIST"
        ? "the file exists. Choose another name, or delete it."
        : `the file can't be created (${code}). Check its folder and permissions.`;
    throw new KwireError(reason, { code: "file", location: path, cause });
  }
}
