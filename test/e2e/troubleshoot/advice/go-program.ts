import type { Library } from "../../../../src/troubleshoot/advice/libraries.ts";
import { assignment } from "../../../../src/troubleshoot/advice/setting-text.ts";
import type { Job } from "./jobs.ts";

/** Returns the file with the function main, which calls clients/settings.go for each job. */
export function goProgram(library: Library, jobs: readonly Job[]): string {
  const plain = library === "kafka-go" ? "segmentio/kafka-go/sasl/plain" : "twmb/franz-go/pkg/sasl/plain";
  return `package main
import ("crypto/tls"; "time"; "github.com/IBM/sarama"; "github.com/segmentio/kafka-go"
  "github.com/twmb/franz-go/pkg/kgo"; "github.com/twmb/franz-go/pkg/sasl/oauth"; "github.com/${plain}")
var _ = []any{tls.Config{}, time.Second, sarama.NewConfig, kafka.TCP, kgo.NewClient, oauth.Oauth}
var _ = plain.${library === "kafka-go" ? "Mechanism{}" : "Plain"}
func main() {
${jobs.map((job) => callOf(library, job)).join("\n")}
}`;
}

function callOf(library: Library, { role, address, connects, values }: Job): string {
  const job = `job{"${role}", "${address}", ${connects}}`;
  const settings = Object.entries(values).map(([name, value]) => assignment(library, { name, value }));
  if (library === "franz-go") return `franz(${job}, ${settings.join(", ")})`;
  const statements = settings.map((setting) => `c.${setting}`).join("; ");
  if (library === "kafka-go") return `kafkaGo(${job}, func(c *kafkaGoConfig) { ${statements} })`;
  return `validate(${job}, func(c *sarama.Config, provider sarama.AccessTokenProvider) { ${statements} })`;
}
