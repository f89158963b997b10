/** Writes the traffic of a tap or a capture as pcapng, without its secrets. @module */

export { blankedFrame } from "./blanked-frame.ts";
export { CaptureCopy } from "./capture-copy.ts";
export { writeFrameCapture } from "./frame-capture.ts";
export { probeRecording } from "./probe-recording.ts";
export { type PacketSink, Recording } from "./recording.ts";
