import type { Relation } from "../results/relation.ts";
import type { Claims } from "./claims.ts";
import type { MessageField } from "./field.ts";

const SETTINGS: Relation = {
  suite: 2,
  text: "Until you change it, a topic has the retention.ms that CreateTopics returned.",
};

const PARTS = ["value", "readOnly", "configSource", "isSensitive"];

/** Makes the claims about the settings of topics. */
export function relateSettings(claims: Claims): void {
  const { api, request, response, seen } = claims;
  if (api.endsWith("AlterConfigs"))
    for (const name of request.search(/^resourceName$/)) seen.reconfiguredTopics.add(name.value);
  if (api === "CreateTopics" && !request.value.validateOnly) noteSettings(claims);
  if (api === "DescribeConfigs")
    for (const result of response.listSuccessful("results")) compareSettings(claims, result);
}

function noteSettings(claims: Claims): void {
  for (const topic of claims.response.listSuccessful("topics"))
    for (const config of topic.list("configs")) {
      claims.note(claims.seen.settingName(topic.value.name), config.get("name"));
      for (const part of PARTS)
        claims.note(claims.seen.setting(topic.value.name, config.value.name, part), config.get(part));
    }
}

function compareSettings(claims: Claims, result: MessageField): void {
  const topic = result.value.resourceName;
  if (claims.seen.reconfiguredTopics.has(topic)) return;
  // The run only relies on this setting. CreateTopics leaves out internal ones.
  for (const config of result.list("configs").filter(({ value }) => value.name === "retention.ms")) {
    claims.compare(SETTINGS, claims.seen.settingName(topic), config.get("name"));
    for (const part of PARTS)
      claims.compare(SETTINGS, claims.seen.setting(topic, config.value.name, part), config.get(part));
  }
}
