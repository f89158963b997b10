import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { catalogObject } from "../../../src/inspect/render/index.ts";

interface Message {
  name: string;
  versions: Record<string, { header?: number; kips?: number[] }>;
}

const { messages } = catalogObject(defaultCatalog()) as unknown as { messages: Message[] };
const headersOf = (name: string): (number | undefined)[] =>
  Object.values(messages.find((message) => message.name === name)!.versions).map(({ header }) => header);

test("each version of a request or response tells its header, and of other messages none", () => {
  expect(headersOf("ApiVersionsRequest")).toEqual([1, 1, 1, 2, 2, 2]);
  expect(headersOf("ApiVersionsResponse")).toEqual([0, 0, 0, 0, 0, 0]);
  expect(headersOf("ControlledShutdownRequest")).toEqual([0, 1, 1, 2]);
  expect(headersOf("HeartbeatResponse")).toEqual([0, 0, 0, 0, 1]);
  expect(headersOf("RequestHeader")).toEqual(headersOf("RequestHeader").map(() => undefined));
});
