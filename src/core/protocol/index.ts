/** Requests and responses with their headers, messages in logs, and the content of bytes fields. @module */

export { type AdvertisedApis, readApiVersions } from "./api-versions-response.ts";
export { CONTROL_MESSAGES } from "./embedded/control-records.ts";
export { readConsumerMember, roleOf } from "./embedded/group-member.ts";
export { coordinatorTopicOf, type LogRecordJson, logRecordJson } from "./embedded/log-record-json.ts";
export { LOG_TOPICS } from "./embedded/log-topics.ts";
export { readSaslToken } from "./embedded/sasl-tokens.ts";
export { listUnreadableMembers, type UnreadableMember } from "./embedded/unreadable-members.ts";
export {
  type DecodedFrame,
  type DecodeFrameOptions,
  decodeFrame,
  decodeRequest,
  encodeFrame,
  type FrameValue,
  hasOwnSize,
  headerLayout,
  leftoverText,
  traceRequestHeader,
} from "./frame.ts";
export { isTime, labelOf, namesOf } from "./labels.ts";
export { decodeParts, encodeJson, encodeParts, isBatchJson, type MessageParts, messageToJson } from "./message-json.ts";
export { decodeRecords, METADATA_TOPIC, METADATA_TOPIC_ID, type PayloadOptions, traceRecords } from "./open-records.ts";
export {
  CONTROL_KEY_VERSION,
  CONTROL_TYPE,
  EMBEDDED_VERSION,
  FRAME,
  FRAME_SIZE,
  GSSAPI_TOKEN,
  KEY_TYPE,
  METRICS,
  PREFIX,
  PREFIX_FIELDS,
  RECORDS,
  SASL,
} from "./parts.ts";
export { type AnyRecord, readRecords } from "./read-records.ts";
export { recordsAsJson, splitBatches } from "./records-json.ts";
export { sampleOf, sampleValue } from "./sample.ts";
export {
  canHaveCredential,
  canHaveSecret,
  HIDDEN,
  isCredential,
  LONGEST_NUMBER,
  mayBeText,
  mayShow,
  mayShowClientId,
  type Surroundings,
  secretsIn,
} from "./secrets.ts";
export { frameJson, frameSpecimen, isSampleFrame, messageSpecimen, type Specimen } from "./specimen.ts";
export { type DecodedMessage, decodeMessage, encodeMessage, withOwnVersion } from "./stored.ts";
export type { Subject } from "./subject.ts";
