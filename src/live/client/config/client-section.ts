import type { Property } from "./properties.ts";
import type { Readings } from "./readings.ts";

const ROLE = /^(?:consumer|producer|admin)\./;

/**
 * Applies `--config-section` to a client's own file, whose keys can have a prefix such as `consumer.`.
 * @source Connect's Worker gives a task's consumer and producer only its servers. StreamsConfig passes on everything.
 */
export function chooseClient(readings: Readings, section: string | undefined): Readings {
  if (section === undefined) return readings;
  const prefix = `${section}.`;
  const isTask = /^(?:consumer|producer)$/.test(section) && readings.likely.some(({ key }) => key === "key.converter");
  const chosen = readings.likely.filter(({ key }) => key.startsWith(prefix));
  if (chosen.length === 0 && !isTask) return { ...readings, unused: [{ name: "--config-section", explains: "none" }] };
  const inheritsAll = ROLE.test(prefix) && !isTask;
  const inherited = readings.likely.filter(({ key }) =>
    inheritsAll ? !ROLE.test(key) : /^(?:bootstrap\.servers|config\.providers)/.test(key),
  );
  const rename = (property: Property): Property => ({
    ...property,
    name: property.key,
    key: property.key.replace(prefix, ""),
  });
  return { ...readings, prefix: section, other: undefined, likely: [...inherited, ...chosen].map(rename) };
}
