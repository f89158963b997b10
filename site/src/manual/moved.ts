// Keeps the addresses of released manuals working.
import type { ManualPage } from "./pages.ts";

/** The released slug of each renamed page, by today's slug. */
const FORMER_SLUGS: Readonly<Record<string, string>> = {
  "fix-an-encoder": "command",
  "look-up-decode-encode": "command-reference",
  "test-a-broker": "conformance",
  "broker-checks": "conformance-reference",
  ci: "implement",
  "output-formats": "tables",
  "test-an-application": "verdict",
  "tap-verdicts": "verdict-reference",
};

/** Returns the folders of `docs/` that show a page. A former one has the whole page, because an HTML redirect loses the anchor. */
export function listSlugs({ slug }: ManualPage): string[] {
  const former = FORMER_SLUGS[slug];
  return former ? [slug, former] : [slug];
}

/** The pages that were removed. Each redirects to an address from the site's root. */
export const REMOVED_PAGES: readonly { slug: string; address: string }[] = [{ slug: "learn", address: "guides/" }];

/** How often the changelog had each heading, at most. A repeated one has a number in its ID. */
const CHANGELOG_HEADINGS = {
  unreleased: 1,
  added: 13,
  changed: 10,
  "corrected-results": 11,
  breaking: 2,
  fixed: 2,
  security: 2,
};
const CHANGELOG_SECTIONS = Object.entries(CHANGELOG_HEADINGS).flatMap(([id, count]) =>
  Array.from({ length: count }, (_, index) => (index === 0 ? id : `${id}-${index}`)),
);

/** The address from the site's root of each section that has moved, by today's slug of its old page, and its ID. */
const MOVED_SECTIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  captures: {
    "export-exchanges": "docs/output-formats/#exchanges",
    "mistakes-of-a-client-or-a-broker": "docs/captures/#find-mistakes-in-your-traffic",
  },
  changelog: Object.fromEntries(CHANGELOG_SECTIONS.map((id) => [id, "docs/changelog/"])),
  cluster: {
    "scripts-and-programs": "docs/output-formats/#findings",
  },
  "fix-an-encoder": {
    "flags-that-several-commands-have": "docs/connect/#flags-that-depend-on-the-command",
    "use-kwire-from-a-program": "docs/codecs-reference/#compare-your-codec-with-kwires",
    "use-other-schemas": "docs/schemas/",
  },
  "test-a-broker": {
    "how-far-you-can-trust-it": "docs/performance/#conformance",
    "where-the-expectations-come-from": "docs/performance/#conformance",
  },
  diagnose: {
    "diagnose-a-copy": "docs/diagnosis/#copies",
    "how-well-it-works": "docs/performance/#diagnosing-captures",
    "json-and-the-library": "docs/output-formats/#findings",
  },
  errors: {
    "in-scripts": "docs/output-formats/#explanations",
    secrets: "docs/security/#secrets-in-explained-errors",
  },
  ci: {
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
    "export-records": "docs/output-formats/#records",
  },
  performance: {
    "the-scripted-cluster-and-kafka": "docs/performance/#the-simulated-cluster-and-kafka",
    "bugs-in-the-scripted-cluster": "docs/performance/#bugs-in-the-simulated-cluster",
    "tests-of-the-conformance-judges": "docs/performance/#mutants",
  },
  records: {
    "json-lines": "docs/output-formats/#decoded-keys-and-values",
  },
  send: {
    "how-the-file-is-read": "docs/config/",
    oauth: "docs/connect/#oauth",
    "several-brokers": "docs/connect/",
    "tls-and-login": "docs/connect/#tls-and-login",
    "truststores-and-keystores": "docs/connect/#truststores-and-keystores",
  },
  "output-formats": {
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
  "test-an-application": {
    "the-report": "docs/output-formats/#the-taps-report",
  },
};

/**
 * Returns the IDs of a page that lead elsewhere. A guide `X` also forwards each heading that only `X-reference` has,
 * even after both were renamed.
 */
export function listMovedSections(page: ManualPage, pages: readonly ManualPage[]): [id: string, address: string][] {
  const referenceSlug = `${FORMER_SLUGS[page.slug] ?? page.slug}-reference`;
  const reference = pages.find((other) => listSlugs(other).includes(referenceSlug));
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
