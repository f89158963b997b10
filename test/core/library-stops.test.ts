import { expect, test } from "vitest";
import { describeLibraryStops } from "../../src/core/library-outcomes/index.ts";

test.each([
  ["CreateTopicsResponse", "Topics.Configs", "In a successful response, Java 4.4 stops if this is null."],
  [
    "MetadataResponse",
    "Topics.Name",
    "In a successful response, Java 4.4, librdkafka 2.17 and franz-go 1.22 stop if this is null or empty. kafkajs 2.2 stops if this is empty.",
  ],
  ["MetadataResponse", "ClusterId", ""],
  ["CreateTopicsRequest", "Topics.Configs", ""],
])("%s says of %s which libraries stop", (message, path, sentences) => {
  expect(describeLibraryStops(message, path)).toBe(sentences);
});
