// Keeps the addresses of released manuals working.
import type { ManualPage } from "./pages.ts";

/** The address from the site's root of each section that has moved, by its old page and ID. */
const MOVED_SECTIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  captures: {
    "export-exchanges": "docs/tables/#exchanges",
    "mistakes-of-a-client-or-a-broker": "docs/captures/#find-mistakes-in-your-traffic",
  },
  cluster: {
    "scripts-and-programs": "docs/tables/#findings",
  },
  command: {
    "flags-that-several-commands-have": "docs/connect/#flags-that-depend-on-the-command",
    "use-kwire-from-a-program": "docs/codecs-reference/#compare-your-codec-with-kwires",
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
  implement: {
    "compare-your-codec-with-kwires": "docs/codecs-reference/#compare-your-codec-with-kwires",
    "find-mistakes-in-your-traffic": "docs/captures/#find-mistakes-in-your-traffic",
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
    "the-scripted-cluster-and-kafka": "docs/performance/#the-simulated-cluster-and-kafka",
    "bugs-in-the-scripted-cluster": "docs/performance/#bugs-in-the-simulated-cluster",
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
  tables: {
    "folders-with-older-tables": "docs/upgrading/#folders-with-older-tables",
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

/** Returns the IDs of a page that lead elsewhere. A guide `X` also forwards each heading that only `X-reference` has. */
export function listMovedSections(page: ManualPage, pages: readonly ManualPage[]): [id: string, address: string][] {
  const reference = pages.find(({ slug }) => slug === `${page.slug}-reference`);
  const inReference = reference
    ? listHeadingIds(reference).map((id) => [id, `docs/${reference.slug}/#${id}`] as const)
    : [];
  const ownIds = listHeadingIds(page);
  return Object.entries({ ...Object.fromEntries(inReference), ...MOVED_SECTIONS[page.slug] }).filter(
    ([id]) => !ownIds.includes(id),
  );
}

function listHeadingIds({ html }: ManualPage): string[] {
  return html.match(/(?<=<h\d id=")[^"]+/g) ?? [];
}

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
