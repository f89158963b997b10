/** The libraries whose settings kwire knows. */
export const LIBRARIES = [
  "Java",
  "librdkafka",
  "kafka-python",
  "aiokafka",
  "kafkajs",
  "platformatic",
  "franz-go",
  "Sarama",
  "kafka-go",
] as const;

/** A library whose settings kwire knows. */
export type Library = (typeof LIBRARIES)[number];

/** How a library calls itself in ApiVersions, and its default client ID. */
const SIGNS: Record<Library, { software?: RegExp; clientId?: RegExp }> = {
  // Other clients are often called `producer-1` too. Only the IDs of Connect and Streams are sure.
  Java: { software: /^apache-kafka-java/, clientId: /^connector-(?:consumer|producer)-|-StreamThread-\d/ },
  librdkafka: { software: /rdkafka|^confluent-kafka/, clientId: /^rdkafka$/ },
  "kafka-python": { software: /^kafka-python/, clientId: /^kafka-python-(?:producer-)?\d/ },
  aiokafka: { software: /^aiokafka/, clientId: /^aiokafka-(?:producer-)?\d/ },
  kafkajs: { software: /^kafkajs/, clientId: /^kafkajs$/ },
  platformatic: { software: /platformatic/ },
  "franz-go": { software: /^kgo\b/, clientId: /^kgo$/ },
  Sarama: { software: /^sarama/, clientId: /^sarama$/ },
  // It never names its software. Only a Reader and a Conn have this client ID: a Writer sends none.
  "kafka-go": { clientId: / \(github\.com\/segmentio\/kafka-go\)$/ },
};

/** Returns the library that a client names. The client ID only counts if the client doesn't name its software. */
export function libraryNamed(software: string | null, clientId: string | null): Library | undefined {
  if (software !== null) return LIBRARIES.find((library) => SIGNS[library].software?.test(software));
  return LIBRARIES.find((library) => SIGNS[library].clientId?.test(clientId ?? ""));
}
