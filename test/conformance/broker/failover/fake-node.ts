// One node of the fake cluster, which forwards to the test's process: node fake-node.ts NUMBER PORT,CONTROL_PORT,TARGET_PORT…
// It sends a heartbeat for as long as it runs, and exits when the control connection has any data.
import { connect, createServer } from "node:net";

const HEARTBEAT_MS = 20;
const [number, ...portLists] = process.argv.slice(2);
const [port, controlPort, targetPort] = portLists[Number(number) - 1]!.split(",").map(Number);

const control = connect({ host: "127.0.0.1", port: controlPort!, noDelay: true });
setInterval(() => control.write(`${process.pid}\n`), HEARTBEAT_MS);
control.on("close", () => process.exit());
control.on("data", () => {
  console.error("panic: \x1b[31mindex out of range");
  process.exit(3);
});

createServer({ noDelay: true }, (client) => {
  const target = connect({ host: "127.0.0.1", port: targetPort!, noDelay: true });
  client.on("error", () => target.destroy()).pipe(target);
  target.on("error", () => client.destroy()).pipe(client);
}).listen(port, "127.0.0.1");
