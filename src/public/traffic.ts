/**
 * Reads packet captures and log segments of any size, in Node and in browsers.
 * @module
 */

export {
  type Capture,
  type CapturedExchange,
  type CaptureOptions,
  type Filter,
  readCapture,
  type Source,
} from "../traffic/analysis/index.ts";
export { type LogBatch, readLog } from "../traffic/log/index.ts";
export { type ClientProfile, type Diagnosis, diagnose, type Finding } from "../troubleshoot/diagnosis/index.ts";
