/** Runs tasks one after the other. */
export class TurnQueue {
  /** Resolves when all tasks so far have ended. */
  idle: Promise<unknown> = Promise.resolve();

  run<Result>(task: () => Promise<Result>): Promise<Result> {
    const turn = this.idle.then(task);
    this.idle = turn.catch(() => {});
    return turn;
  }
}
