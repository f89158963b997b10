import { isClientKey } from "./client-keys.ts";
import type { Readings } from "./readings.ts";
import { pickConnectionSettings } from "./unused.ts";

const ROLE = /^(?:(?:(?:main|restore|global)\.)?consumer|producer|admin)$/;

/**
 * Applies `--config-section` to a client's own file, whose keys can have a prefix such as `consumer.`.
 * @source Connect's Worker gives a task's consumer and producer only its servers. StreamsConfig passes on everything,
 * prefers `main.consumer.` to `consumer.`, and overwrites the servers of `consumer.` and `producer.`.
 */
export function chooseClient(readings: Readings, section: string | undefined): Readings {
  if (section === undefined) return readings;
  const has = (wanted: string): boolean => readings.likely.some(({ key }) => key === wanted);
  const isTask = /^(?:consumer|producer)$/.test(section) && has("key.converter");
  const overwritten = has("application.id") ? ["consumer.bootstrap.servers", "producer.bootstrap.servers"] : [];
  const prefixes = ROLE.test(section) && section.includes(".") ? ["consumer.", `${section}.`] : [`${section}.`];
  const chosen = prefixes.flatMap((prefix) =>
    readings.likely
      .filter(({ key }) => key.startsWith(prefix) && !overwritten.includes(key))
      .map((property) => ({ ...property, name: property.key, key: property.key.slice(prefix.length) })),
  );
  if (chosen.length === 0 && !isTask) return { ...readings, unused: [{ name: "--config-section", explains: "none" }] };
  const inheritsAll = ROLE.test(section) && !isTask;
  const common = readings.likely.filter(({ key }) => !ROLE.test(key.split(".")[0]!) && !key.startsWith(`${section}.`));
  const inherited = common.filter(({ key }) => inheritsAll || /^(?:bootstrap\.servers|config\.providers)/.test(key));
  const likely = [...inherited.map((property) => ({ ...property, name: property.key })), ...chosen];
  // With any other prefix, the file doesn't show whether the client also gets the keys that have none.
  const used = new Set(likely.map(({ key }) => key));
  const unused = isTask ? [] : pickConnectionSettings(common.filter(({ key }) => isClientKey(key) && !used.has(key)));
  return { ...readings, prefix: section, other: undefined, likely, unused };
}
