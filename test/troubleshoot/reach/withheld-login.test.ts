import { afterEach, expect, test, vi } from "vitest";
import { kwire } from "../../cli/run.ts";
import { STORES, temporaryFiles } from "../../live/client/temporary-files.ts";
import { BROKER_TLS, type ListenerOptions, startListener } from "./listeners.ts";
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

/** Runs `diagnose` and `send`, and says for each whether the listener got the password. */
async function run(sources: Sources, flags: string, options: ListenerOptions = {}) {
  using listener = await startListener({ ...options, mechanisms: ["PLAIN"], refuse: () => "wrong" });
  const args = [
    "--config",
    setUpSources(sources, folder, listener.to),
    ...flags
      .replace(/\bTO\b/, listener.to)
      .split(" ")
      .filter(Boolean),
  ];
  const results = [];
  for (const command of ["diagnose", "send Metadata"]) {
    const { stdout, stderr } = await kwire([...command.split(" "), ...args]);
    const hasPassword = Buffer.concat(listener.received.splice(0)).includes("alice-secret");
    results.push({ hasPassword, text: (stdout + stderr).replace(/\s+/g, " ").replaceAll("`", "") });
  }
  return results;
}

test.each(WITH_TLS_SOURCE)(
  "no password goes out in plaintext if %s could turn TLS on: %#",
  async (name, sources, flags = "") => {
    const withheld = { hasPassword: false, text: expect.stringContaining(`because ${name} could turn TLS on`) };
    expect(await run(sources, flags)).toEqual([withheld, withheld]);
  },
);

test.each(WITHOUT_TLS_SOURCE)("the password goes out if nothing can turn TLS on: %#", async (sources, flags = "") => {
  expect(await run(sources, flags)).toMatchObject([{ hasPassword: true }, { hasPassword: true }]);
});

test.each(WITH_OTHER_LOGIN)(
  "no password goes out for the reason %s of %s: %#",
  async (reason, name, sources, profile) => {
    const text = expect.stringContaining(
      `${name} ${reason === "mechanism" ? "could choose another mechanism" : "could replace it"}`,
    );
    const withheld = { hasPassword: false, text };
    expect(await run(sources, profile ? `--profile ${profile}` : "")).toEqual([withheld, withheld]);
  },
);

test("a file that needs a choice is no reason to send its password in plaintext", async () => {
  const sources = {
    [APP]: `${SPRING}#---\nspring.config.activate.on-profile=prod\n${SPRING_TLS}`,
    $KWIRE_PASSWORD: "alice-secret",
  };
  expect(await run(sources, "--to TO --sasl PLAIN --user alice")).toMatchObject([
    { hasPassword: false, text: expect.stringContaining("Add --profile NAME") },
    { hasPassword: false, text: expect.stringContaining("could turn TLS on") },
  ]);
});

test("with TLS, the password goes out", async () => {
  const sources = { [APP]: SPRING, [`config/${APP}`]: SPRING_TLS };
  const results = await run(sources, `--tls-ca ${STORES}/root-a.pem`, { tls: BROKER_TLS });
  expect(results).toMatchObject([{ hasPassword: true }, { hasPassword: true }]);
});

test("the hint's advice works for a file without profiles", async () => {
  const sources = { ".env": ENV, ".env.production": "KAFKA_SSL=true" };
  const advised = { text: expect.stringContaining("Add --tls. To log in without TLS anyway, use flags") };
  expect(await run(sources, "")).toMatchObject([advised, advised]);
  const results = await run(sources, `--tls --tls-ca ${STORES}/root-a.pem`, { tls: BROKER_TLS });
  expect(results).toMatchObject([{ hasPassword: true }, { hasPassword: true }]);
});
