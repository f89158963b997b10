// Adapters always use acks=all and read_committed. The programs in clients/ keep their library's defaults instead,
// try each value of acks, and commit offsets in a transaction. Three also make admin calls.
// Their arguments are an address and a name. The topics NAME-a and NAME-b must have records.
import { join } from "node:path";
import { prepareGo, prepareNode, preparePython, TAP } from "../../../test/e2e/clients/install.ts";
import { BROKER_SCRIPT } from "../../../test/e2e/kafka/cluster.ts";

/** For each library of the census, a function that installs its program and returns the command. */
export const APPLICATIONS: Readonly<Record<string, () => Promise<string[]>>> = {
  Java: async () => [BROKER_SCRIPT, "java", join(import.meta.dirname, "clients/Application.java")],
  librdkafka: () => preparePython("scripts/record/census/clients/librdkafka.py", TAP),
  "franz-go": () => prepareGo("scripts/record/census/clients/franz-go.go"),
  sarama: () => prepareGo("scripts/record/census/clients/sarama.go"),
  kafkajs: () => prepareNode("scripts/record/census/clients/kafkajs.mjs", TAP),
};
