/** Questions about many exchanges: filters, totals, upgrades, and what couldn't be read. @module */

export { type BatchScreen, createBatchScreen } from "./batch-screen.ts";
export { type Blindspot, faultOf } from "./blindspot.ts";
export { clientNameOf } from "./client-name.ts";
export { Coverage } from "./coverage.ts";
export { CoveredFiles } from "./covered-files.ts";
export { hasFailed, isFallback, isStep } from "./failed.ts";
export { checkedFilter, FILTERS, matcherOf, parseFilter, requestMatcherOf } from "./filter.ts";
export { type CommandFilter, FILTER_KINDS, type Filter, type RequestRow } from "./filter-kinds.ts";
export { formatMicroseconds, formatSecond, formatTime } from "./format-time.ts";
export { addressOf, mayBe } from "./known-addresses.ts";
export { Latencies, type Percentiles } from "./latencies.ts";
export { type ListedRow, listedRowOf, MAX_LISTED_PLACES } from "./listed-row.ts";
export { timeMatcher } from "./matchers.ts";
export { NearNames } from "./near-names.ts";
export { parseDuration } from "./parse-duration.ts";
export {
  type OffsetRange,
  type PlaceFilter,
  type PlaceMatcher,
  parseOffsetRange,
  placeMatcher,
} from "./place-matcher.ts";
export { countPlaces, placesOf, unpackPlaces } from "./places.ts";
export {
  type Capture,
  type CapturedExchange,
  type CaptureOptions,
  inFile,
  publish,
  readCapture,
} from "./read-capture.ts";
export { type RecordSearch, recordMatcher, shownKey } from "./record-matcher.ts";
export { summaryOf } from "./row-summary.ts";
export { apiTitle, delayText, problemsOf, shownTopics, someOf, warningsOf } from "./row-text.ts";
export { openSource, type Source } from "./source.ts";
export { type Figures, Summarizer, type Summary } from "./summary.ts";
export { type CheckedClient, UpgradeCheck, type UpgradeReport } from "./upgrade-check.ts";
