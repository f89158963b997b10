import { groupsByKey } from "../../../core/collections/index.ts";
import type { Rows } from "./check.ts";

/** A response of Kafka. */
export interface KafkaResponse {
  release: string;
  rows: Rows;
}

/** Returns Kafka's responses to a check, the newest release first. Only a recorder uses `seen`. */
export type Expectations = (id: string, version: number, seen: Rows) => readonly KafkaResponse[];

/** A response, and the versions in which each release gave it. */
export interface StoredResponse {
  id: string;
  versions: Record<string, number[]>;
  rows: Rows;
}

/** Loads what `scripts/record/conformance.ts` wrote. */
export async function recordedExpectations(): Promise<Expectations> {
  const { default: file } = await import("./recorded.json", { with: { type: "json" } });
  const recordings = groupsByKey(file as unknown as StoredResponse[], ({ id }) => id);
  return (id, version) =>
    (recordings.get(id) ?? [])
      .flatMap(({ versions, rows }) =>
        Object.keys(versions).flatMap((release) => (versions[release]!.includes(version) ? { release, rows } : [])),
      )
      .sort((a, b) => b.release.localeCompare(a.release, "en", { numeric: true }));
}
