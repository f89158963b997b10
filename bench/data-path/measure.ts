// Checks and times one row of the table.
import { equal } from "node:assert/strict";
import { sumRecords } from "./checksum.ts";
import type { Column } from "./column.ts";
import { makeBatches, type Workload } from "./workloads.ts";

/** A workload in one direction. */
export interface Row extends Workload {
  operation: string;
  task: string;
}

/** Lets Java verify each library's request, and returns their sizes as shares of Java's. */
export async function checkProduce({ task }: Row, java: Column, libraries: Column[]): Promise<number[]> {
  const javaSize = (await java.run(task)).result;
  const shares: number[] = [];
  for (const library of libraries) {
    shares.push((await library.run(task.replace("produce", "save"))).result / javaSize);
    await java.run(task.replace("produce", "verify")).catch((cause) => {
      throw new Error(`${library.name} is wrong in "${task}"`, { cause });
    });
  }
  return shares;
}

/** Compares the checksums. Java must be the first column, because it writes the response. */
export async function checkFetch({ set, form, task }: Row, columns: Column[]): Promise<void> {
  const checksum = sumRecords(makeBatches(set).flat(), form);
  for (const column of columns)
    equal((await column.run(task)).result, checksum, `${column.name} is wrong in "${task}"`);
}

/** Returns each column's CPU time in each round, in ns for one request or response. */
export async function timeInTurns(
  { task }: Row,
  columns: Column[],
  rounds: number,
  ms: number,
): Promise<Map<Column, number[]>> {
  const times = new Map<Column, number[]>(columns.map((column) => [column, []]));
  // The first turn collects the garbage of the row before, and lets the heap reach its size.
  for (const column of columns) await column.time(task, ms);
  for (let round = 0; round < rounds; round++)
    for (const column of round % 2 ? columns.toReversed() : columns)
      times.get(column)!.push(await column.time(task, ms));
  return times;
}
