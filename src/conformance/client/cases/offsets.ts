import { errorCodes } from "../../../core/messages/index.ts";
import { holdUntil } from "../../cluster/index.ts";
import type { ClientCheck } from "../check.ts";
import { defineConsumerChecks } from "../consumer-check.ts";
import { moveCoordinator, reverseLists } from "./common.ts";

/** Where a member of a group begins, and what it commits. */
export const OFFSET_CHECKS: readonly ClientCheck[] = defineConsumerChecks(
  "offsets",
  ["classic-groups"],
  [
    {
      id: "commit",
      rule: "commit-next-offset",
      story: "A consumer reads two topics to their ends, and commits.",
      topics: ["a", "b"],
      play: (scene) => scene.committed(),
    },
    {
      id: "offset-above-double",
      rule: "int64-exact",
      story: "The offsets are above 2^53.",
      isLatent: true,
      startOffset: 2n ** 53n + 1n,
      play: (scene) => scene.committed(),
    },
    {
      id: "resume",
      rule: "resume-at-commit",
      story: "The group has committed the first batch of each partition.",
      play: (scene) => scene.commitEarlier(2),
    },
    {
      id: "resume-inside-batch",
      rule: "skip-earlier-records",
      story: "The committed offset is in the middle of a batch.",
      async play(scene) {
        scene.commitEarlier(1);
        await scene.committed();
      },
    },
    {
      id: "other-order",
      rule: "match-by-name",
      story: "OffsetFetch and OffsetCommit list topics and partitions in reverse.",
      topics: ["a", "b"],
      async play(scene) {
        scene.commitEarlier(2);
        scene.script.after("OffsetFetch", "each", reverseLists);
        scene.script.after("OffsetCommit", "each", reverseLists);
        await scene.committed();
      },
    },
    {
      id: "commit-deleted",
      rule: "reset-out-of-range",
      story: "Retention has deleted the records at the committed offset.",
      mayGiveUp: true,
      startOffset: 50n,
      play: (scene) => scene.commitEarlier(-20),
    },
    {
      id: "coordinator-loading",
      rule: "offset-fetch-error",
      story: "The group has commits, but the coordinator is still loading them at the first OffsetFetch.",
      mayGiveUp: true,
      play(scene) {
        scene.commitEarlier(2);
        scene.script.refuse("OffsetFetch", 1, errorCodes.COORDINATOR_LOAD_IN_PROGRESS);
      },
    },
    {
      id: "coordinator-slow",
      rule: "resume-at-commit",
      story: "The group has commits, but the first OffsetFetch takes two seconds.",
      play(scene) {
        scene.commitEarlier(2);
        scene.script.before("OffsetFetch", 1, (_request, call) => holdUntil(call, 2000, () => false));
      },
    },
    {
      id: "commit-in-transaction",
      rule: "unstable-commit",
      story: "At the first OffsetFetch, the group's offsets are in an open transaction.",
      mayGiveUp: true,
      play(scene) {
        scene.commitEarlier(2);
        scene.script.before("OffsetFetch", 1, ({ requireStable }) => {
          if (requireStable) scene.script.refuse("OffsetFetch", 1, errorCodes.UNSTABLE_OFFSET_COMMIT);
          else scene.stage.reportAbsence("The client doesn't set RequireStable.");
        });
      },
    },
    {
      id: "coordinator-moves",
      rule: "follow-coordinator",
      story: "The coordinator moves just before the first commit. More records follow.",
      mayGiveUp: true,
      async play(scene) {
        scene.script.before("OffsetCommit", 1, () => moveCoordinator(scene.cluster));
        await scene.waitForTroubles();
        scene.write();
        await scene.committed();
      },
    },
  ],
);
