import { setTimeout as sleep } from "node:timers/promises";

/** Work that yields how many milliseconds it has to pause. */
export type PausingTask = AsyncGenerator<number, void>;

/** How soon a pause notices that the run is over. */
const POLL_MS = 50;

/**
 * Runs the first tasks that aren't pausing, until all have ended.
 * @param isOver ends all pauses
 * @param findJobs says how many work at a time. With one, a crash has one suspect.
 */
export async function takeTurns(
  tasks: readonly PausingTask[],
  isOver: () => boolean,
  findJobs: () => number = () => 1,
): Promise<void> {
  const dueTimes = new Map(tasks.map((task) => [task, 0]));
  const working = new Set<PausingTask>();
  const errors: unknown[] = [];
  const isDue = ([task, dueTime]: [PausingTask, number]): boolean =>
    !working.has(task) && (dueTime <= performance.now() || isOver());
  const work = async (): Promise<void> => {
    while (dueTimes.size > working.size && errors.length === 0) {
      const task = working.size < findJobs() && [...dueTimes].find(isDue)?.[0];
      if (!task) {
        await sleep(POLL_MS);
        continue;
      }
      working.add(task);
      const { done, value: pauseMs } = await task.next().catch((error) => {
        errors.push(error);
        return { done: true, value: undefined } as const;
      });
      working.delete(task);
      if (done) dueTimes.delete(task);
      else dueTimes.set(task, performance.now() + pauseMs);
    }
  };
  await Promise.all(Array.from({ length: findJobs() }, work));
  // The clean-up must not begin while another task is still working.
  if (errors.length > 0) throw errors[0];
}
