import { expect, test } from "vitest";
import { validateForLibrdkafka } from "../../../src/live/client/config/validation/librdkafka.ts";
import { openConfig } from "../../../src/live/client/index.ts";
import { temporaryFiles } from "./temporary-files.ts";

const { file } = temporaryFiles();
const STRATEGY = "partition.assignment.strategy";
const ONE_PROTOCOL = `${STRATEGY} must be \`cooperative-sticky\`, or a list of \`range\` and \`roundrobin\``;

function listFlaws(lines: string): string[] {
  const config = openConfig(file(`metadata.broker.list=a:1\n${lines.replaceAll(" ", "\n")}`), {})!;
  return Array.from(validateForLibrdkafka(config), ({ key, reason }) => `${key} ${reason}`);
}

// Each row has settings with which librdkafka doesn't start, similar ones with which it does, and the reason.
test.each([
  ["acks=1001", "acks=1000", "acks must be `all`, or an integer from -1 up to 1000"],
  [
    "request.required.acks=all1",
    "request.required.acks=ALL",
    "request.required.acks must be `all`, or an integer from -1 up to 1000",
  ],
  ["debug=broker,topics", "debug=Broker,-topic", expect.stringMatching(/^debug must be a list of generic, broker, /)],
  [`${STRATEGY}=range,cooperative-sticky`, `${STRATEGY}=range,roundrobin`, ONE_PROTOCOL],
  [`${STRATEGY}=cooperative-sticky,range`, `${STRATEGY}=cooperative-sticky`, ONE_PROTOCOL],
  [
    "enable.idempotence=t queuing.strategy=lifo",
    "enable.idempotence=t queuing.strategy=FIFO",
    "queuing.strategy must be fifo for an idempotent producer",
  ],
  [
    "transactional.id=t queue.buffering.backpressure.threshold=2",
    "queue.buffering.backpressure.threshold=2",
    "queue.buffering.backpressure.threshold must be 1 for an idempotent producer",
  ],
  [
    "enable.gapless.guarantee=1",
    "enable.gapless.guarantee=1 enable.idempotence=true",
    "enable.idempotence must be true with `enable.gapless.guarantee`",
  ],
])("%s is refused, and %s isn't", (wrong, right, reason) => {
  expect([listFlaws(wrong), listFlaws(right)]).toEqual([[reason], []]);
});
