// Runs the stored broker on 127.0.0.1: node serve.ts PORT DIR [BUG…]
import { createServer } from "node:net";
import { openFileJournal } from "./journal.ts";
import { StoredBroker } from "./stored-broker.ts";

const [port, folder, ...bugs] = process.argv.slice(2);
if (!folder) throw new Error("expected the arguments PORT DIR [BUG…]");
const broker = new StoredBroker(bugs, [], openFileJournal(folder));
const server = createServer({ noDelay: true }, (socket) => broker.serve(socket, socket.localPort!));
server.listen(Number(port), "127.0.0.1", () => {
  broker.start();
  console.log(`Listening on 127.0.0.1:${port}`);
});
process.on("SIGTERM", () => broker.stop("SIGTERM").then(() => process.exit()));
