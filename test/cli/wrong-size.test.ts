import { expect, test } from "vitest";
import { startScripted } from "../live/client/brokers.ts";
import { kwire } from "./run.ts";

const FLEXIBLE = "000002001200000004000000000000";
const V0 = "000000000001001200000004";
const REFUSAL = "002300000001001200000000";

test.each([
  ["send Metadata", 4, FLEXIBLE, "The size may count its own four bytes"],
  ["test broker", 4, FLEXIBLE, "The size may count its own four bytes"],
  ["send Metadata", -4, FLEXIBLE, "The size is wrong: expected 19, got 15"],
  ["test broker", -4, FLEXIBLE, "The size is wrong: expected 19, got 15"],
  ["send ApiVersions 4", -4, FLEXIBLE, "The size is wrong: expected 19, got 15"],
  ["send Metadata", -4, REFUSAL, "The size of the response before it may be too low"],
])("%s suspects a size that is off by %i", async (command, error, newBody, doubt) => {
  using broker = await startScripted(({ bytes }) => {
    const request = Buffer.from(bytes);
    const body = request.readInt16BE(6) >= 3 ? newBody : V0;
    const response = Buffer.from(`00000000${request.toString("hex", 8, 12)}${body}`, "hex");
    response.writeInt32BE(response.length - 4 + error);
    return response;
  });
  const { stderr } = await kwire([...command.split(" "), "--to", broker.to, "--timeout", "2"]);
  expect(stderr.replace(/\s+/g, " ")).toContain(doubt);
  expect(stderr).not.toContain("lacks");
});
