/** What isn't needed to show a message. The page loads it when it's idle, or when it's needed first. */
export { atVersion, formatDocJson, presetDoc } from "kafka-wire/internal/edit";
export { readInput } from "kafka-wire/internal/input";
export { anatomyDetails } from "./anatomy.ts";
export { bitBoxes } from "./bit-boxes.ts";
export { formatDecodeCommand } from "./decode-command.ts";
export { findRepair } from "./find-repair.ts";
export { openDropped } from "./open-dropped.ts";
export { withRuleNotes } from "./rule-verdict.ts";
export { fetchServedFile } from "./served-file.ts";
export { openShareDialog } from "./share-dialog.ts";
export { tagDetails } from "./tag-details.ts";
