// `withheld-login.test.ts` runs the same cases with the commands and a listener.
import { afterEach, expect, test, vi } from "vitest";
import { draftOf, targetOf } from "../../../src/live/client/index.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import {
  APP,
  ENV,
  type Sources,
  SPRING,
  SPRING_TLS,
  setUpSources,
  WITH_OTHER_LOGIN,
  WITH_TLS_SOURCE,
  WITHOUT_TLS_SOURCE,
} from "./tls-source-cases.ts";

const { folder } = temporaryFiles();

afterEach(() => vi.unstubAllEnvs());

function findIn(sources: Sources, flags = ""): string | undefined {
  const profile = /--profile (\S+)/.exec(flags)?.[1];
  const sasl = flags.includes("--sasl") ? { mechanism: "PLAIN" } : undefined;
  return draftOf({ configFile: setUpSources(sources, folder, "a:1"), profile, sasl }, {}).withheld?.source;
}

test.each(WITH_TLS_SOURCE)("%s could turn TLS on: %#", (name, sources, flags) => {
  expect(findIn(sources, flags)).toBe(name);
});

test.each(WITHOUT_TLS_SOURCE)("nothing can turn TLS on: %#", (sources, flags) => {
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

test.each(WITH_OTHER_LOGIN)(
  "the reason %s comes from %s, also with TLS, until options give the login: %#",
  (reason, source, sources, profile) => {
    const configFile = setUpSources(sources, folder, "a:1");
    const sasl = reason === "mechanism" ? { mechanism: "PLAIN" } : { username: "bob", password: "b" };
    const found = [{}, { tls: {} }, { sasl }].map(
      (options) => draftOf({ configFile, profile, ...options }, {}).withheld,
    );
    expect(found).toEqual([{ reason, source }, { reason, source }, undefined]);
  },
);

test.each<[string, Sources, object]>([
  ["the TLS that a variable asks for", { [APP]: SPRING, $SPRING_KAFKA_SECURITY_PROTOCOL: "SASL_SSL" }, { tls: {} }],
  ["TLS and a source that kwire can't see", { [APP]: `${SPRING}${SPRING_TLS}spring.config.import=vault:` }, {}],
  [
    "SCRAM, although another file has PLAIN",
    { ".env": ENV.replace("PLAIN", "SCRAM-SHA-256"), ".env.local": ENV.replace(/.*/, "") },
    {},
  ],
])("a target has its login with %s", (_, sources, options) => {
  expect(targetOf({ configFile: setUpSources(sources, folder, "a:1"), ...options }).login).toBeDefined();
});

test("the file of one profile counts for that profile", () => {
  const sources = { ".env.dev": ENV, ".env.dev.example": "KAFKA_SSL=true" };
  expect([findIn(sources), findIn({ ...sources, $_DEV_KAFKA_SSL: "true" })]).toEqual([undefined, "_DEV_KAFKA_SSL"]);
});
