// Find out which offsets each consumer in a capture asked for.
import { readCapture } from "kafka-wire/traffic";

const capture = readCapture(process.argv[2] ?? "broker.pcap.gz");
for await (const exchange of capture) {
  if (!exchange.is("Fetch")) continue;
  for (const { partitions } of exchange.decode().request?.topics ?? [])
    console.log(exchange.clientId, exchange.topics, partitions[0]?.fetchOffset);
}
for (const { text } of capture.notRead) console.warn(text);
