// A broker for tests: respond only to the requests your test needs.
import { createServer } from "node:net";
import { apiKeys, createFrameReader, errorCodes, responses } from "kafka-wire/messages";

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
        if (request.api === "ApiVersions" && request.apiVersion > 5) {
          // A newer client reads this response, and tries again with an older version.
          const refusal = {
            errorCode: errorCodes.UNSUPPORTED_VERSION,
            apiKeys: supported,
          };
          socket.write(responses.ApiVersions(0).encodeFrame(request, refusal));
        } else if (request.is("ApiVersions")) {
          const codec = responses.ApiVersions(request.apiVersion);
          socket.write(codec.encodeFrame(request, { apiKeys: supported }));
        } else if (request.is("Metadata", 0, 12)) {
          const topics = request.decode().topics?.map(({ name }) => {
            return { name, errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION };
          });
          const codec = responses.Metadata(request.apiVersion);
          socket.write(codec.encodeFrame(request, { brokers, topics }));
        } else socket.end(); // Otherwise the client would wait for a response.
      }
  } catch {
    // The bytes aren't Kafka.
    socket.destroy();
  }
});
server.listen(port, host, () => console.log(`listening on ${host}:${port}`));
