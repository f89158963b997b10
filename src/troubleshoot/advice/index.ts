/** How each client library behaves, and the settings and commands that kwire suggests for it. @module */

export { behaviourOf } from "./behaviours.ts";
export { CLIENT_SETTINGS, type ClientSettingName } from "./client-settings.ts";
export { isSettingLine, loginNote, placeholderNote } from "./code-lines.ts";
export { type CommandName, type CommandTarget, command, shellQuoted } from "./commands.ts";
export { FRAMEWORKS, type Framework, type FrameworkUse, frameworkIn } from "./frameworks.ts";
export { GROUP_PROTOCOLS, type GroupProtocol, protocolsIn, protocolsOf } from "./group-protocols.ts";
export { LIBRARIES, type Library, libraryNamed } from "./libraries.ts";
export { pipeliningOf } from "./pipelining.ts";
export { AWAIT_SENDS } from "./producer-settings.ts";
export { SAFE_MINIMUM, SERVER_SETTINGS, type ServerAmountName, type ServerSettingName } from "./server-settings.ts";
export { clientLines, type Occasion, type SettingLine, serverLines, serverValue } from "./setting-lines.ts";
export {
  adjust,
  adjustServer,
  assignment,
  change,
  findSetting,
  type LibraryUser,
  limitsOf,
  nameWithLimits,
  onBroker,
  serverSetting,
  setting,
} from "./setting-text.ts";
