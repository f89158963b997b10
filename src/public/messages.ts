/**
 * Typed codecs for requests and responses, by name and version, and a reader that splits a stream into frames.
 * @module
 */

export * from "../core/messages/index.ts";
export * from "./deprecated/messages.ts";
// These also accept the forms of earlier releases.
export { createFrameReader, type FrameCodec, type FrameReaderOptions, message } from "./deprecated/messages.ts";
