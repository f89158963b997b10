import type { Reported } from "../../shared/index.ts";
import type { UseCell } from "../imitation/problem.ts";
import type { CheckResult } from "../results/judge.ts";
import type { UseCheck } from "../uses/uses.ts";

/** A result with the commands that repeat its failed request, and its whole check. */
export type BrokerEntry = CheckResult & { command: string | undefined; checkCommand: string };

/** A cell of the table of uses. */
export interface UseEntry extends UseCheck {
  cell: UseCell;
  check: Reported<BrokerEntry>;
}
