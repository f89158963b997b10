// Keeps the addresses of released manuals working.

/** The address from the site's root of each section that has moved, by its old page and ID. */
export const MOVED_SECTIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  captures: {
    "export-exchanges": "docs/tables/#exchanges",
    "mistakes-of-a-client-or-a-broker": "docs/implement/#find-mistakes-in-your-traffic",
  },
  cluster: {
    "scripts-and-programs": "docs/tables/#findings",
  },
  command: {
    "flags-that-several-commands-have": "docs/connect/#flags-that-depend-on-the-command",
    "use-kwire-from-a-program": "docs/implement/#compare-your-codec-with-kwires",
    "use-other-schemas": "docs/schemas/",
  },
  conformance: {
    "how-far-you-can-trust-it": "docs/performance/#conformance",
    "where-the-expectations-come-from": "docs/performance/#conformance",
  },
  diagnose: {
    "diagnose-a-copy": "docs/diagnosis/#copies",
    "how-well-it-works": "docs/performance/#diagnosing-captures",
    "json-and-the-library": "docs/tables/#findings",
  },
  errors: {
    "in-scripts": "docs/tables/#explanations",
    secrets: "docs/security/#secrets-in-explained-errors",
  },
  install: {
    "access-to-your-file": "docs/security/#the-local-server",
  },
  library: {
    "entry-points": "library/",
  },
  "log-files": {
    "agreement-with-kafka": "docs/performance/#damaged-log-files",
    "export-records": "docs/tables/#records",
  },
  performance: {
    "tests-of-the-conformance-judges": "docs/performance/#mutants",
  },
  records: {
    "json-lines": "docs/tables/#decoded-keys-and-values",
  },
  send: {
    "how-the-file-is-read": "docs/config/",
    oauth: "docs/connect/#oauth",
    "several-brokers": "docs/connect/",
    "tls-and-login": "docs/connect/#tls-and-login",
    "truststores-and-keystores": "docs/connect/#truststores-and-keystores",
  },
  tap: {
    "start-the-tap-from-a-script": "docs/tap-in-tests/#over-http",
  },
  upgrading: {
    "breaking-changes": "docs/upgrading/#from-050",
    "corrected-results": "docs/changelog/",
    explain: "docs/changelog/",
    diagnose: "docs/changelog/",
    "capture-and-log": "docs/changelog/",
    "keys-and-values": "docs/changelog/",
    tap: "docs/changelog/",
    "send-and-conformance": "docs/changelog/",
    "logins-and-tls": "docs/changelog/",
    "other-commands-and-the-library": "docs/changelog/",
  },
  verdict: {
    "the-report": "docs/tables/#the-taps-report",
  },
};

/** Files that stay below `docs/files/`, although no page links to them there: today's path, by the released one. */
export const FORMERLY_LINKED_FILES: Readonly<Record<string, string>> = {
  "CONTRIBUTING.md": "CONTRIBUTING.md",
  "SECURITY.md": "SECURITY.md",
  "bench/log-running.ts": "bench/log-running.ts",
  "src/live/verdict/judge.ts": "src/troubleshoot/verdict/judge.ts",
  "src/live/verdict/log/log-comparison.ts": "src/troubleshoot/verdict/log/log-comparison.ts",
  "src/live/verdict/records/sift.ts": "src/troubleshoot/verdict/records/sift.ts",
  "src/live/verdict/remarks.ts": "src/troubleshoot/verdict/remarks.ts",
  "src/traffic/ledger/writes/deliveries.ts": "src/troubleshoot/ledger/writes/deliveries.ts",
  "src/traffic/ledger/writes/fate.ts": "src/troubleshoot/ledger/writes/fate.ts",
  "src/traffic/ledger/writes/records/join-retries.ts": "src/troubleshoot/ledger/writes/records/join-retries.ts",
  "src/traffic/ledger/writes/write-try.ts": "src/troubleshoot/ledger/writes/write-try.ts",
  "test/live-oracle/log-damage.test.ts": "test/e2e/oracle/log-damage.test.ts",
  "test/live/verdict/agreement.test.ts": "test/troubleshoot/verdict/agreement.test.ts",
  "test/python/payloads/libraries.test.ts": "test/e2e/clients/python/payloads/libraries.test.ts",
  "test/python/payloads/registry.test.ts": "test/e2e/clients/python/payloads/registry.test.ts",
};
