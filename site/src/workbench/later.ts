/** What isn't needed to show a message. The page loads it when it's idle, or when it's needed first. */
export { formatDocJson, presetDoc } from "../../../src/inspect/edit/index.ts";
export { toWorkbenchFragment } from "../lib/bytes-fragment.ts";
export { anatomyDetails } from "./anatomy.ts";
export { bitBoxes } from "./bit-boxes.ts";
export { applyTextOnClick } from "./click-after-typing.ts";
export { convertVersion } from "./convert-version.ts";
export { formatDecodeCommand } from "./decode-command.ts";
export { findRepair } from "./find-repair.ts";
export { namedValuesMenu } from "./named-values.ts";
export { pasteLines, readOtherFormat } from "./other-formats.ts";
export { withRuleNotes } from "./rule-verdict.ts";
export { openShareDialog } from "./share-dialog.ts";
export { tagDetails } from "./tag-details.ts";
export { readTime } from "./typed-time.ts";
