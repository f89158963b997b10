// A broker for tests: respond only to the requests your test needs.
import { createServer } from "node:net";
import { apiKeys, createFrameReader, responses } from "kafka-wire/messages";

const [host, port] = ["127.0.0.1", Number(process.argv[2] ?? 9092)];
const supported = [
  { apiKey: apiKeys.ApiVersions, maxVersion: 5 },
  { apiKey: apiKeys.Metadata, maxVersion: 12 },
];
const brokers = [{ nodeId: 1, host, port }];

const server = createServer(async (socket) => {
  const reader = createFrameReader("server");
  try {
    for await (const chunk of socket)
      for (const request of reader.push(chunk)) {
        if (request.kind !== "request") continue;
        if (request.is("ApiVersions")) {
          const codec = responses.ApiVersions(request.apiVersion);
          socket.write(codec.encodeFrame(request, { apiKeys: supported }));
        } else if (request.is("Metadata", 0, 12)) {
          const codec = responses.Metadata(request.apiVersion);
          socket.write(codec.encodeFrame(request, { brokers }));
        } else socket.end(); // Otherwise the client would wait for a response.
      }
  } catch {
    // The bytes aren't Kafka.
    socket.destroy();
  }
});
server.listen(port, host, () => console.log(`listening on ${host}:${port}`));
