// A codec's adapter that echoes most vectors. With the argument `utf8`, it has one more bug.
import { createInterface } from "node:readline";

const refusedNames = ["invalid", "unknown-error", "real-", ...process.argv.slice(2)];

for await (const line of createInterface(process.stdin)) {
  const { id, hex } = JSON.parse(line);
  const isRefused = refusedNames.some((name) => id.includes(name));
  const reply = isRefused ? { error: "invalid" } : { hex: hex.replace("ffff", "0000") };
  console.log(JSON.stringify({ id, ...reply }));
}
