// A broker's program that starts fast, because it forwards to a broker in the test: node relay.ts PORT TARGET_PORT [HABIT [FILE]]
// It crashes when that broker sends "crash" instead of a response.
// With the habit "ignores-sigterm", it writes that signal's name to the file.
import { writeFileSync } from "node:fs";
import { connect, createServer } from "node:net";

const [port, targetPort, habit, signalFile] = process.argv.slice(2);

createServer({ noDelay: true }, (client) => {
  const broker = connect({ host: "127.0.0.1", port: Number(targetPort), noDelay: true });
  broker.on("data", (bytes) => {
    if (bytes.toString() !== "crash") return;
    console.error("panic: \x1b[31m<b>&]]>\x1b[0m\x1b]0;title\x07 \0\b\rend");
    process.exit(3);
  });
  client.on("error", () => broker.destroy()).pipe(broker);
  broker.on("error", () => client.destroy()).pipe(client);
}).listen(Number(port), "127.0.0.1");

if (habit === "ignores-sigterm") process.on("SIGTERM", (signal) => signalFile && writeFileSync(signalFile, signal));
