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
      run: (test) => test.committed(),
    },
    {
      id: "offset-above-double",
      rule: "int64-exact",
      story: "The offsets are above 2^53.",
      isLatent: true,
      startOffset: 2n ** 53n + 1n,
      run: (test) => test.committed(),
    },
    {
      id: "resume",
      rule: "resume-at-commit",
      story: "The group has committed the first batch of each partition.",
      run: (test) => test.commitEarlier(2),
    },
    {
      id: "resume-inside-batch",
      rule: "skip-earlier-records",
      story: "The committed offset is in the middle of a batch.",
      async run(test) {
        test.commitEarlier(1);
        await test.committed();
      },
    },
    {
      id: "other-order",
      rule: "match-by-name",
      story: "OffsetFetch and OffsetCommit list topics and partitions in reverse.",
      topics: ["a", "b"],
      async run(test) {
        test.commitEarlier(2);
        test.script.after("OffsetFetch", "each", reverseLists);
        test.script.after("OffsetCommit", "each", reverseLists);
        await test.committed();
      },
    },
    {
      id: "commit-deleted",
      rule: "reset-out-of-range",
      story: "Retention has deleted the records at the committed offset.",
      mayGiveUp: true,
      startOffset: 50n,
      run: (test) => test.commitEarlier(-20),
    },
    {
      id: "coordinator-loading",
      rule: "offset-fetch-error",
      story: "The group has commits, but the coordinator is still loading them at the first OffsetFetch.",
      mayGiveUp: true,
      run(test) {
        test.commitEarlier(2);
        test.script.refuse("OffsetFetch", 1, errorCodes.COORDINATOR_LOAD_IN_PROGRESS);
      },
    },
    {
      id: "coordinator-slow",
      rule: "resume-at-commit",
      story: "The group has commits, but the first OffsetFetch takes two seconds.",
      run(test) {
        test.commitEarlier(2);
        test.script.before("OffsetFetch", 1, (_request, call) => holdUntil(call, 2000, () => false));
      },
    },
    {
      id: "commit-in-transaction",
      rule: "unstable-commit",
      story: "At the first OffsetFetch, the group's offsets are in an open transaction.",
      mayGiveUp: true,
      run(test) {
        test.commitEarlier(2);
        test.script.before("OffsetFetch", 1, ({ requireStable }) => {
          if (requireStable) test.script.refuse("OffsetFetch", 1, errorCodes.UNSTABLE_OFFSET_COMMIT);
          else test.state.reportAbsence("The client doesn't set RequireStable.");
        });
      },
    },
    {
      id: "coordinator-moves",
      rule: "follow-coordinator",
      story: "The coordinator moves just before the first commit. More records follow.",
      mayGiveUp: true,
      async run(test) {
        test.script.before("OffsetCommit", 1, () => moveCoordinator(test.cluster));
        await test.waitForFaults();
        test.write();
        await test.committed();
      },
    },
  ],
);
