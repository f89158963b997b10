// `withheld-login.test.ts` runs the same cases with the commands and a listener.
import { afterEach, expect, test, vi } from "vitest";
import { findTlsSource } from "../../../src/live/client/config/tls-sources.ts";
import { openConfig } from "../../../src/live/client/index.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import { type Sources, setUpSources, WITH_TLS_SOURCE, WITHOUT_TLS_SOURCE } from "./tls-source-cases.ts";

const { folder } = temporaryFiles();

afterEach(() => vi.unstubAllEnvs());

function findIn(sources: Sources, flags = ""): string | undefined {
  const profile = /--profile (\S+)/.exec(flags)?.[1];
  return findTlsSource(openConfig(setUpSources(sources, folder, "a:1"), { profile })!);
}

test.each(WITH_TLS_SOURCE)("%s could turn TLS on: %#", (name, sources, flags) => {
  expect(findIn(sources, flags)).toBe(name);
});

test.each(WITHOUT_TLS_SOURCE)("nothing can turn TLS on: %#", (sources, flags) => {
  expect(findIn(sources, flags)).toBeUndefined();
});
