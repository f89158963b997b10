import type { CommandTarget } from "../advice/index.ts";
import type { CheckName, SituationStep } from "./situation.ts";

/** What commands call the file with the reader's own settings. */
export const CLIENT_FILE = "client.properties";

/** What the commands for an error are about. */
export interface AdviceTarget extends CommandTarget {
  /** Names from other lines of the log. They may be another client's, so only the check gets them: it changes nothing. */
  nearby?: Pick<CommandTarget, "topic" | "group">;
}

/** What each check tells its reader. */
export const CHECKS: Readonly<Record<CheckName, string>> = {
  address: "Try the address from the client's host or container. kwire says whether DNS or the TCP connection fails.",
  connection:
    "Run this on the client's host. kwire tries DNS, TCP, TLS and the login at each broker, and names the step that fails.",
  access: "Ask the cluster with the client's login. kwire says whether that user may read, write and join.",
  "topic-name":
    "Ask the cluster from the client's host. kwire checks the connection, whether the topic exists, and whether you may use it.",
  topic:
    "Ask the cluster from the client's host. kwire checks the connection, your ACLs, and the partitions' leaders and replicas.",
  group:
    "Ask the cluster while the problem lasts. kwire watches the members, rebalances, commits and lag for 15 seconds.",
  brokers:
    "Ask the cluster while the problem lasts. kwire finds brokers that are down, and partitions that are offline or under-replicated.",
};

/** Writes a check as a step, with all that is known about the client. */
export function checkStep(check: CheckName, target: AdviceTarget): SituationStep {
  const { broker, isSecured, nearby, topic = nearby?.topic, group = nearby?.group } = target;
  // DNS and TCP come before TLS and the login, so the address alone shows their faults.
  const isAddressEnough = Boolean(broker) && (check === "address" || isSecured === false);
  const needsName = (check === "topic-name" && !topic) || (check === "access" && !topic && !group);
  const names = check === "address" ? { topic: "", group: "" } : { topic: needsName ? "TOPIC" : topic, group };
  const withoutFile = broker ? "leave out `--config`" : "use `--to HOST:PORT` instead";
  const about = `\`${CLIENT_FILE}\` stands for your client's own settings file.`;
  const afterTcp = isSecured === false ? [] : [`To check TLS and the login too, add \`--config ${CLIENT_FILE}\`.`];
  const notes = isAddressEnough ? afterTcp : isSecured ? [about] : [about, `Without TLS and a login, ${withoutFile}.`];
  return {
    text: [CHECKS[check], ...notes].join(" "),
    commands: [{ name: "checkClient", config: isAddressEnough ? "" : CLIENT_FILE, ...names }],
  };
}
