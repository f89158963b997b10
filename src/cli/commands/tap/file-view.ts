import { closeSync } from "node:fs";
import { counted } from "../../../core/text/index.ts";
import { Recording } from "../../../live/record/index.ts";
import { describeWriteError } from "../../io/output-file.ts";
import { QueuedOutput } from "../../io/queued-output.ts";
import { BAD_INPUT } from "../../io/report.ts";
import type { Terminal } from "../../io/terminal.ts";
import type { TapView } from "./tap-view.ts";

/** With more bytes waiting for the disk, frames are left out. */
const MAX_QUEUED_BYTES = 1 << 25;

/** Records the traffic into a file. */
export function fileView(terminal: Terminal, path: string, fd: number, showSecrets: boolean): TapView {
  let failure: string | undefined;
  const file = new QueuedOutput({ fd, write() {} }, (error) => {
    failure = describeWriteError(error);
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
