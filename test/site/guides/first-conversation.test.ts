import { expect, test } from "vitest";
import { textsOf } from "../../../site/src/guides/links.ts";
import { catalog } from "../../../site/src/guides/message.ts";
import { firstConversation } from "../../../site/src/guides/texts/first-conversation.ts";
import { apiGroups } from "../../../site/src/lib/api-groups.ts";
import { runPipeline } from "../../cli/pipeline.ts";

const text = firstConversation.parts.flatMap(textsOf).join("\n");

test("the first guide's count of APIs is that of the reference's list", () => {
  const listed = apiGroups.flatMap(({ apis }) => apis);
  expect(text).toContain(`Kafka has ${listed.filter(({ isLive }) => isLive).length} kinds of requests`);
});

test("a recorded broker lists as many APIs as the first guide says, and lacks only those of controllers", async () => {
  const exchanges = await runPipeline("kwire capture examples/broker.pcap.gz --api ApiVersions --ndjson");
  const { response } = JSON.parse(exchanges.split("\n")[0]!);
  const keys: number[] = response.apiKeys.map(({ apiKey }: { apiKey: number }) => apiKey);
  const others = catalog.liveApis.filter(({ apiKey }) => !keys.includes(apiKey));
  expect(text).toContain(`lists up to ${keys.length}. The other ${others.length} APIs are only for controllers`);
  expect(new Set(others.flatMap(({ listeners }) => listeners))).toEqual(new Set(["controller"]));
});
