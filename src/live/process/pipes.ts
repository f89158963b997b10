import { existsSync, statSync } from "node:fs";
import type { RunningProcess } from "./descendants.ts";

/** One process writes its output or its errors into the input of another. */
export interface Pipe {
  writer: RunningProcess;
  reader: RunningProcess;
}

/** Only Linux shows pipes. Elsewhere, these programs count as readers of all other processes. */
const LOG_FILTERS = /^(?:tee|cat|grep|sed|awk)$/;

/** Lists the pipes between these processes. A wrapper shares the pipes of its children. */
export function listPipes(processes: readonly RunningProcess[]): Pipe[] {
  const showsPipes = existsSync("/proc/self/fd");
  return processes.flatMap((reader) => {
    const input = identifyPipe(reader, 0);
    const isFilter = !showsPipes && LOG_FILTERS.test(reader.name);
    if (input === undefined && !isFilter) return [];
    const writers = processes.filter((writer) => isFilter || [1, 2].some((fd) => identifyPipe(writer, fd) === input));
    return writers.map((writer) => ({ writer, reader }));
  });
}

function identifyPipe({ pid }: RunningProcess, fd: number): string | undefined {
  try {
    const stats = statSync(`/proc/${pid}/fd/${fd}`);
    return stats.isFIFO() ? `${stats.dev}:${stats.ino}` : undefined;
  } catch {
    // The process has ended, or belongs to another user.
    return undefined;
  }
}
