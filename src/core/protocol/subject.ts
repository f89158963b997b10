import type { Direction } from "../catalog/index.ts";

/** Message, version and framing of some bytes. */
export type Subject =
  | { kind: "frame"; api: string; direction: Direction; version: number; sizePrefix: boolean; headerVersion?: number }
  | { kind: "message"; name: string; version: number; stored: boolean }
  | { kind: "records" };
