/** Makes sense of arguments that a command would refuse. Only such a call loads this folder. @module */

export { identify } from "./identify.ts";
export { lookUp } from "./look-up.ts";
export { suggestCommands } from "./suggest.ts";
