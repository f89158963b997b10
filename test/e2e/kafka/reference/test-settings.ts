import { expect, test } from "vitest";
import { requests } from "../../../../src/core/messages/index.ts";
import { ask } from "../../../troubleshoot/tap/sockets.ts";
import type { Cluster } from "../cluster.ts";
import { getRows, nameError, withoutBackticks } from "./tables.ts";

const TOPIC_RESOURCE = 2;
const GROUP_RESOURCE = 32;
const CONFIG_TYPES = ["UNKNOWN", "BOOLEAN", "STRING", "INT", "SHORT", "LONG", "DOUBLE", "LIST"];
const HIGHEST_VALUES: Readonly<Record<string, bigint>> = { INT: 2n ** 31n - 1n, LONG: 2n ** 63n - 1n };

type Setting = Record<"name" | "type" | "defaultValue" | "validValues", string>;
type Validate = (values: Readonly<Record<string, unknown>>) => Promise<string>;

function listSettings(slug: string): Setting[] {
  return getRows(slug, "settings").map(([name, type, defaultValue, validValues]) => ({
    name: withoutBackticks(name!),
    type: withoutBackticks(type!),
    defaultValue: defaultValue === "empty" ? "" : withoutBackticks(defaultValue!),
    validValues: validValues!,
  }));
}

/** Returns values on both sides of each limit that a row names. */
function listProbes({ type, validValues }: Setting): { valid: unknown[]; invalid: unknown[] } {
  const [, lowest, highest] = /^(-?\d+) (?:or more|to (\d+))/.exec(validValues) ?? [];
  if (lowest) {
    const [low, high] = [BigInt(lowest), highest ? BigInt(highest) : HIGHEST_VALUES[type]!];
    const [, extra] = /, or (-?\d+)$/.exec(validValues) ?? [];
    return { valid: [low, high, ...(extra ? [extra] : [])], invalid: [low - 1n, high + 1n] };
  }
  if (validValues.startsWith("Any number")) return { valid: [-(2n ** 63n), HIGHEST_VALUES[type]], invalid: ["1.5"] };
  if (validValues.startsWith("A topic")) return { valid: ["dlq.orders"], invalid: ["__orders"] };
  const literals = Array.from(validValues.matchAll(/`(.*?)`/g), ([, literal]) => literal);
  if (validValues.endsWith("tiered storage")) return { valid: literals.slice(0, 1), invalid: literals.slice(1) };
  const combinations = validValues.endsWith("both or neither") ? [literals.join(), ""] : [];
  return { valid: [...literals, ...combinations], invalid: ["other"] };
}

function testValues(settings: readonly Setting[], validate: Validate): void {
  test.each(settings)("Kafka accepts the valid values of $name, and none beyond them", async (setting) => {
    const { valid, invalid } = listProbes(setting);
    for (const value of valid) expect(await validate({ [setting.name]: value }), `${value}`).toBe("NONE");
    for (const value of invalid) expect(await validate({ [setting.name]: value }), `${value}`).toBe("INVALID_CONFIG");
  });
}

async function describeSettings(cluster: Cluster, resourceType: number, resourceName: string): Promise<unknown[][]> {
  const { results } = await ask(cluster.address(), requests.DescribeConfigs(4), {
    resources: [{ resourceType, resourceName, configurationKeys: null }],
  });
  return results[0]!.configs.map(({ name, configType, value }) => [name, CONFIG_TYPES[configType], value]).sort();
}

/** Adds tests that compare the page `share-group-settings` with a broker. */
export function testShareGroupSettings(cluster: Cluster): void {
  const settings = listSettings("share-group-settings");

  test("DescribeConfigs returns the table's names, types and defaults", async () => {
    const described = await describeSettings(cluster, GROUP_RESOURCE, "unchanged");
    for (const { name, type, defaultValue } of settings) expect(described).toContainEqual([name, type, defaultValue]);
  });

  testValues(settings, async (values) => {
    const configs = Object.entries(values).map(([name, value]) => ({ name, value: String(value) }));
    const { responses } = await ask(cluster.address(), requests.IncrementalAlterConfigs(1), {
      resources: [{ resourceType: GROUP_RESOURCE, resourceName: "only-validated", configs }],
      validateOnly: true,
    });
    return nameError(responses[0]!.errorCode);
  });
}

/** Adds tests that compare the page `topic-settings` with a broker. */
export function testTopicSettings(cluster: Cluster): void {
  const settings = listSettings("topic-settings");

  async function validate(values: Readonly<Record<string, unknown>>): Promise<string> {
    const configs = Object.entries(values).map(([name, value]) => ({ name, value: String(value) }));
    const { topics } = await ask(cluster.address(), requests.CreateTopics(7), {
      topics: [{ name: "only-validated", numPartitions: 1, replicationFactor: 1, configs }],
      validateOnly: true,
    });
    return nameError(topics[0]!.errorCode);
  }

  test("the table has the names, types and defaults that DescribeConfigs returns", async () => {
    const described = await describeSettings(cluster, TOPIC_RESOURCE, await cluster.createTopic());
    expect(settings.map(({ name, type, defaultValue }) => [name, type, defaultValue])).toEqual(described);
  });

  testValues(settings, validate);

  test("compaction-lag-order: the lowest lag may equal the highest, but not exceed it", async () => {
    expect(await validate({ "min.compaction.lag.ms": 5, "max.compaction.lag.ms": 5 })).toBe("NONE");
    expect(await validate({ "min.compaction.lag.ms": 6, "max.compaction.lag.ms": 5 })).toBe("INVALID_CONFIG");
  });
}
