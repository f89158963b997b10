// An adapter for `kwire test codec` that refuses each vector, so that the report has failures.
import { createInterface } from "node:readline";

for await (const line of createInterface(process.stdin)) {
  const { id } = JSON.parse(line);
  console.log(JSON.stringify({ id, error: "invalid" }));
}
