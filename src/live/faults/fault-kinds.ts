import { planError, planReadError } from "./plan-error.ts";
import { objectionToWrongCrc, planReadWrongCrc, planWrongCrc } from "./plan-wrong-crc.ts";
import type { FaultKind } from "./rule.ts";

/** The kinds of faults, by their word in a rule. The parser, the injector, `Link` and the help read these rows. */
export const FAULT_KINDS: Readonly<Record<string, FaultKind>> = {
  error: { help: "respond with this error", value: "error", plan: planError, planRead: planReadError },
  delay: {
    help: "hold the message for this time, or a random one such as 50ms..2s",
    value: "duration",
    when: "before",
    link: { holds: "message" },
  },
  throttle: {
    help: "act as if the client had exceeded a quota",
    value: "duration",
    when: "after",
    link: { holds: "next-request" },
    reportsIn: "throttleTimeMs",
    objection: ({ when }) => (when === "before" ? "throttle changes the response: leave out before" : undefined),
  },
  disconnect: {
    help: "drop the message, and close the connection",
    value: "none",
    when: "before",
    link: { sends: "nothing", ends: "close" },
  },
  silence: {
    help: "drop the message, and never respond again",
    value: "none",
    when: "before",
    link: { sends: "nothing", ends: "silence" },
  },
  truncate: {
    help: "send half of the message, and close the connection",
    value: "none",
    when: "after",
    link: { sends: "half", ends: "close" },
  },
  "wrong-crc": {
    help: "give a record batch a wrong CRC",
    value: "none",
    plan: planWrongCrc,
    planRead: planReadWrongCrc,
    objection: objectionToWrongCrc,
  },
  down: {
    help: "close a broker's connections, and refuse new ones",
    value: "none",
    isOutage: true,
    onlyWith: ["broker", "since", "until", "for"],
  },
  outage: {
    help: "drop the message, and take its broker down for this time",
    value: "duration",
    when: "before",
    link: { sends: "nothing", ends: "outage" },
  },
  kill: {
    help: "drop the message, kill the program and start it again",
    value: "none",
    when: "before",
    link: { sends: "nothing", ends: "kill" },
  },
  stop: {
    help: "if the program has unfinished input, send it SIGTERM and start it again",
    value: "none",
    stopsProgram: true,
    objection: ({ when, apis }) => {
      if (when === "before") return "stop leaves the request as it is: leave out before";
      const isForWrites = apis?.every(({ name }) => name === "Produce");
      return when && !isForWrites ? "stop after needs Produce: for other APIs, leave out after" : undefined;
    },
  },
  hold: {
    help: "delay the request, and drop it if its client goes away",
    value: "duration",
    when: "before",
    link: { holds: "message", needsClient: true },
    objection: ({ when }) => (when === "after" ? "hold delays the request: for a response, use delay" : undefined),
  },
};
