import type { CaseFacts } from "./case-facts.ts";
import type { ClientCheck, Referee } from "./check.ts";
import { ConsumerScene, GROUP_ID } from "./consumer-test.ts";
import type { Feature } from "./contract.ts";
import { type BatchSketch, batch } from "./batch-spec.ts";
import type { Stage } from "./check-state.ts";

/** A story about a consumer. */
export interface ConsumerCase extends CaseFacts {
  /** `a` by default. */
  topics?: readonly string[];
  /** What each partition has at the start. One plain record follows, so that a stall shows. */
  log?: readonly BatchSketch[];
  /** Runs up to its first `await` before the adapter starts. After it, the consumer must deliver all that is left. */
  play?(scene: ConsumerScene): void | Promise<void>;
}

const PLAIN_LOG: readonly BatchSketch[] = [batch([0, 1]), batch([2, 3])];

/** Makes the checks of one folder of IDs. */
export function defineConsumerChecks(
  folder: string,
  needs: readonly Feature[],
  cases: readonly ConsumerCase[],
): ClientCheck[] {
  return cases.map((sketch) => {
    const whole: ConsumerCase = {
      partitionCount: sketch.log ? 1 : 3,
      ...sketch,
      id: `consumer/${folder}/${sketch.id}`,
      needs: ["consume", ...needs, ...(sketch.needs ?? [])],
    };
    return { ...whole, action: "consume", begin: (stage) => beginConsumer(whole, stage) };
  });
}

function beginConsumer({ topics = ["a"], log = PLAIN_LOG, needs = [], play }: ConsumerCase, stage: Stage): Referee {
  const scene = new ConsumerScene(stage, topics);
  scene.write(log);
  scene.write([batch([0])]);
  return {
    job: { topics, group: GROUP_ID, groupProtocol: needs.includes("consumer-groups") ? "consumer" : "classic" },
    story: Promise.resolve(play?.(scene)).then(() => scene.delivered()),
    hear: (event) =>
      event.event === "record"
        ? void scene.deliveries.add(event)
        : "expected a record, because the job's action is consume",
    // A story may bring trouble, for which an error is right.
    ...(!play && { hearError: (message) => scene.addReadError(message) }),
    judgeUnfinished: () => scene.judgeUnfinished(),
  };
}
