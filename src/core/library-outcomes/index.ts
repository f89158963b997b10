/** What real client libraries did when a field of a response was null, empty or negative. @module */

export {
  findLibraryOutcome,
  isSentByKafka,
  type LibraryOutcome,
  type Oddity,
} from "./library-outcomes.ts";
export { describeLibraryStops } from "./library-stops.ts";
