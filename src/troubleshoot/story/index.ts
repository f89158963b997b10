/** Finds records in traffic, and tells what became of each. @module */

export { type CarriedRecords, carriedRecordsOf, takenIn, topicOf } from "./carried-records.ts";
export { carrierMatcher } from "./carrier-matcher.ts";
export { DamageCount } from "./damage-count.ts";
export { type ListedRecord, listRecords } from "./list-records.ts";
export { MetadataView } from "./metadata-view.ts";
export { type FinderOptions, RecordFinder, type RecordQuery } from "./record-finder.ts";
export type { Unsearched } from "./search-limits.ts";
export { inCaptureOrder, type RecordStory, type StoryStep } from "./story.ts";
