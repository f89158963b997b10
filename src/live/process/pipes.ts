import { existsSync, lstatSync, readdirSync, statSync } from "node:fs";
import type { RunningProcess } from "./descendants.ts";

/** One process reads the output or the errors of another. */
export interface Pipe {
  writer: RunningProcess;
  reader: RunningProcess;
}

interface PipeEnd {
  owner: RunningProcess;
  id: string;
  role: "reads" | "logs" | "logs-to-socket";
}

/** kwire can only see pipes on Linux. Elsewhere, these programs count as readers of all other processes. */
const LOG_FILTERS = /^(?:tee|cat|grep|sed|awk)$/;
const WRITE_PERMISSION = 0o200;

/** Lists the pipes between these processes. A wrapper shares the pipes of its children. */
export function listPipes(
  processes: readonly RunningProcess[],
  hasProc: boolean = existsSync("/proc/self/fd"),
): Pipe[] {
  if (!hasProc) {
    const filters = processes.filter(({ name }) => LOG_FILTERS.test(name));
    return filters.flatMap((reader) => processes.map((writer) => ({ writer, reader })));
  }
  const pipes: Pipe[] = [];
  const ends = processes.flatMap(listEnds);
  for (const output of ends.filter(({ role }) => role !== "reads")) {
    const shared = ends.filter(({ id }) => id === output.id);
    // Node connects a child through sockets, whose other end Linux doesn't show. The parent of their first user has it.
    const readers =
      output.role === "logs-to-socket"
        ? processes.filter(({ pid }) => pid === shared[0]!.owner.parent)
        : shared.filter(({ role }) => role === "reads").map(({ owner }) => owner);
    for (const reader of readers) pipes.push({ writer: output.owner, reader });
  }
  return pipes;
}

function listEnds(owner: RunningProcess): PipeEnd[] {
  const folder = `/proc/${owner.pid}/fd`;
  const ends: PipeEnd[] = [];
  try {
    for (const fd of readdirSync(folder)) {
      const file = statSync(`${folder}/${fd}`, { throwIfNoEntry: false });
      if (!file?.isFIFO() && !file?.isSocket()) continue;
      const id = `${file.dev}:${file.ino}`;
      if (fd === "1" || fd === "2") ends.push({ owner, id, role: file.isSocket() ? "logs-to-socket" : "logs" });
      // The link's permissions show how the file was opened.
      else if (!(lstatSync(`${folder}/${fd}`).mode & WRITE_PERMISSION)) ends.push({ owner, id, role: "reads" });
    }
  } catch {
    // The process has ended, or belongs to another user.
  }
  return ends;
}
