import type { ClientRole, ImitatedClient } from "../imitation/imitated-client.ts";
import type { PreparedTopic } from "../imitation/stage.ts";
import type { ApplicationStep } from "../results/application-steps.ts";

/** What a script has, apart from its first client. */
export interface UseScene extends PreparedTopic {
  /** @param agesMs how old each record's timestamp is */
  append(index: number, values: readonly string[], agesMs?: readonly number[]): Promise<void>;
  /** Tells the clean-up that the script has created its topic. */
  onCreated(): void;
  /** Returns another client of the same library. It is closed when the use ends. */
  addClient(role: ClientRole): ImitatedClient;
  /** Starts a step, which gets its own time. */
  begin(step: ApplicationStep): void;
}
