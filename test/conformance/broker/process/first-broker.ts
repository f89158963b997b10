// A beginner's broker, which only has ApiVersions v0: node first-broker.ts PORT [dies-at-close]
import { createServer } from "node:net";

const [port, habit] = process.argv.slice(2);

createServer((socket) => {
  socket.on("error", () => {});
  socket.on("data", (request: Buffer) => {
    socket.write(Buffer.from(`00000010${request.toString("hex", 8, 12)}000000000001001200000000`, "hex"));
  });
  socket.on("end", () => {
    if (habit === "dies-at-close") throw new RangeError("expected 4 bytes");
  });
}).listen(Number(port), "127.0.0.1");
