/** Writes the traffic of a tap as pcapng, without its secrets. @module */

export { blankedFrame } from "./blanked-frame.ts";
export { Recording } from "./recording.ts";
