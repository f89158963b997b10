/** The samples of a reference page besides the smallest: exchanges that were recorded with Kafka, and made-up values. @module */

export { fillDoc, fillSpecimen, subjectOf } from "./fill.ts";
export {
  describeExchange,
  findExchange,
  listRecordedVersions,
  type RecordedExchange,
  requireExchange,
} from "./recorded-exchanges.ts";
export { listSampleRequests } from "./sample-requests.ts";
