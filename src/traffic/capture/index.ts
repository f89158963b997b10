/** Capture files: packets, and the bytes of TCP connections in order. Knows nothing about Kafka. @module */

export { type CaptureCounts, CaptureReader } from "./capture-reader.ts";
export type { ConnectionEnd, ConnectionInfo, ConnectionReader, Endpoint, SideIndex } from "./connection-reader.ts";
export { endpointOf } from "./endpoint.ts";
export { isCapture } from "./file-format.ts";
export { IpLayer } from "./ip-layer.ts";
export { findIp } from "./link-layer.ts";
export { ProxyReader } from "./proxy-reader.ts";
export { RecordCutter, type RecordFormat } from "./record-cutter.ts";
export { RoundTrip } from "./round-trip.ts";
export type { TcpSender } from "./sender.ts";
