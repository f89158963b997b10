// `withheld-login.test.ts` runs the same cases with the commands and a listener.
import { afterEach, expect, test, vi } from "vitest";
import { findTlsSource } from "../../../src/live/client/config/tls-sources.ts";
import { openConfig, targetOf } from "../../../src/live/client/index.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import { sample } from "../../sample.ts";
import {
  APP,
  ENV,
  type Sources,
  SPRING,
  SPRING_TLS,
  setUpSources,
  WITH_TLS_SOURCE,
  WITHOUT_TLS_SOURCE,
} from "./tls-source-cases.ts";

const { folder } = temporaryFiles();

afterEach(() => vi.unstubAllEnvs());

function findIn(sources: Sources, flags = ""): string | undefined {
  const profile = /--profile (\S+)/.exec(flags)?.[1];
  return findTlsSource(openConfig(setUpSources(sources, folder, "a:1"), { profile })!);
}

test.each(sample(WITH_TLS_SOURCE, { fast: 20 }))("%s could turn TLS on: %#", (name, sources, flags) => {
  expect(findIn(sources, flags)).toBe(name);
});

test.each(sample(WITHOUT_TLS_SOURCE, { fast: 10 }))("nothing can turn TLS on: %#", (sources, flags) => {
  expect(findIn(sources, flags)).toBeUndefined();
});

test.each<[string, Sources, object]>([
  ["KAFKA_TLS", { ".env": ENV, $KAFKA_TLS: "strict" }, {}],
  [
    "spring.kafka.security.protocol",
    { [APP]: `${SPRING}#---\nspring.config.activate.on-profile=prod\n${SPRING_TLS}` },
    { to: "a:1", sasl: { mechanism: "PLAIN", username: "alice", password: "a" } },
  ],
])("with %s, no target has a login without TLS", (name, sources, options) => {
  const configFile = setUpSources(sources, folder, "a:1");
  expect(() => targetOf({ configFile, ...options })).toThrow(
    `kwire doesn't log in without TLS, because ${name} could turn TLS on`,
  );
});

test("the file of one profile counts for that profile", () => {
  const sources = { ".env.dev": ENV, ".env.dev.example": "KAFKA_SSL=true" };
  expect([findIn(sources), findIn({ ...sources, $_DEV_KAFKA_SSL: "true" })]).toEqual([undefined, "_DEV_KAFKA_SSL"]);
});
