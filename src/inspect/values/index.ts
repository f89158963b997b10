/** The short view of a message or a record: names and values, without types, lengths and positions. @module */

export { MessageLines, type PlaceOf, type TopicNameOf } from "./message-lines.ts";
export { headerLine, payloadLine } from "./payload-line.ts";
export type { ValueLine } from "./value-line.ts";
