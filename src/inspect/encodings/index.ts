/** Reference pages for the encodings that have no schema: primitive types and record structures. @module */

export { findFormatPage, findRecordPage, findTypePage } from "./find-page.ts";
export { RECORD_PAGES, type RecordPage, traceRecordPage } from "./record-pages.ts";
export { nullables, type TypePage, types } from "./types.ts";
