/** What the site says about the definition of a Kafka message. */
export const KAFKA_SCHEMA_ADVICE =
  "The workbench only knows Kafka's own messages, so run `kwire decode --add-schemas FOLDER` with this schema in that folder.";

/** Whether a text is the JSON that defines a Kafka message. It can begin with comments. */
export function isKafkaSchema(text: string): boolean {
  return /^\s*(?:\{|\/[/*])/.test(text) && /"validVersions"\s*:/.test(text);
}
