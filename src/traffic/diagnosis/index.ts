/** Finds incidents in traffic. One pass over the events fills a model, and each check reads it. @module */

export { CLIENT_SETTINGS, type ClientSettingName } from "./advice/client-settings.ts";
export { type CommandName, type CommandTarget, command } from "./advice/commands.ts";
export { LIBRARIES } from "./advice/libraries.ts";
export { SERVER_SETTINGS, type ServerSettingName } from "./advice/server-settings.ts";
export type { Requirement, Setting } from "./advice/setting.ts";
export { assignment, limitsOf } from "./advice/setting-text.ts";
export { diagnose, diagnoseFiles } from "./diagnose.ts";
export type { Finding, ShownFinding } from "./finding.ts";
export { TrafficModel } from "./model/model.ts";
export type { Picture, PictureLine } from "./picture.ts";
export { type Dot, type Plot, plotOf, withTags } from "./plot.ts";
export { plotHtml } from "./plot-html.ts";
export { type Diagnosis, type DiagnosisReport, reportOf, toDiagnosis } from "./report.ts";
