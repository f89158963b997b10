import { formatUuid } from "../wire/index.ts";

/**
 * Makes a random topic ID. It never starts with `-`, which a command would take for an option.
 * @source Kafka 4.4.0, `Uuid.randomUuid`
 */
export function newTopicId(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  // Version 4, variant 1.
  bytes[6] = (bytes[6]! & 0x0f) | 0x40;
  bytes[8] = (bytes[8]! & 0x3f) | 0x80;
  const id = formatUuid(bytes);
  return id.startsWith("-") ? newTopicId() : id;
}
