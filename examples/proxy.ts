// A proxy that logs each request and response, and keeps clients connected to itself.
// Run: node proxy.ts [PORT] [BROKER]
import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import { createFrameReader, responses } from "kafka-wire/messages";

const [port = "19092", address = "127.0.0.1:9092"] = process.argv.slice(2);
const [brokerHost = "", brokerPort] = address.split(":");

const server = createServer((client) => {
  const broker = connect(Number(brokerPort), brokerHost);
  const fromClient = createFrameReader("server");
  const fromBroker = createFrameReader("client");

  function* toBroker(chunk: Uint8Array): Generator<Uint8Array> {
    for (const frame of fromClient.push(chunk)) {
      // The requests show what the responses are.
      if (frame.kind === "request") fromBroker.sent(frame.bytes);
      yield frame.bytes;
    }
  }

  function* toClient(chunk: Uint8Array): Generator<Uint8Array> {
    for (const frame of fromBroker.push(chunk)) {
      if (frame.kind === "response")
        console.log(`${frame.api} v${frame.apiVersion}: ${frame.bytes.length} bytes`);
      if (frame.kind === "response" && frame.is("Metadata")) {
        // Clients connect to the address they find here. FindCoordinator, DescribeCluster and newer versions of Fetch and
        // Produce have addresses too.
        const body = frame.decode();
        for (const one of body.brokers)
          Object.assign(one, { host: "127.0.0.1", port: Number(port) });
        yield responses.Metadata(frame.apiVersion).encodeFrame(frame, body);
      } else yield frame.bytes;
    }
  }

  // If the bytes aren't Kafka, `push` throws. Then close both connections.
  Promise.all([
    forward(client, broker, toBroker),
    forward(broker, client, toClient),
  ]).catch((error) => {
    console.log(error.message);
    client.destroy();
    broker.destroy();
  });
});
server.listen(Number(port), "127.0.0.1", () =>
  console.log(`listening on 127.0.0.1:${port}`),
);

/** Forwards one direction in order, and waits if the receiver is slower. */
async function forward(
  from: Socket,
  to: Socket,
  frames: (chunk: Uint8Array) => Iterable<Uint8Array>,
): Promise<void> {
  for await (const chunk of from)
    for (const frame of frames(chunk)) if (!to.write(frame)) await once(to, "drain");
  to.end();
}
