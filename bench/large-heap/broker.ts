// A child process of `consumer.ts`. It is sent a response, replies with its port, and sends that response for each request.
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";

const [response] = await once(process, "message");
// One small request is in flight, so each chunk is one request.
const server = createServer({ noDelay: true }, (socket) => socket.on("data", () => socket.write(response)));
await once(server.listen(0, "127.0.0.1"), "listening");
process.on("disconnect", () => process.exit());
process.send!((server.address() as AddressInfo).port);
