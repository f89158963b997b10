/** Runs other people's programs, and leaves none of their processes behind. @module */

export { describeSurvivors, type ProcessGroup, startGroup } from "./process-group.ts";
export { IS_WINDOWS } from "./process-tree.ts";
