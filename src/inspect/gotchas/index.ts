/** Common mistakes with the protocol, with example bytes. @module */

export { allGotchas, gotchasOf } from "./all.ts";
export { GOTCHA_GROUPS, type Gotcha, type GotchaGroup } from "./gotcha.ts";
