import { ClientReport, LATEST_CLIENT_SUITE } from "../../../../conformance/client/index.ts";
import { selectChecks } from "../../../../conformance/shared/index.ts";
import { getRule } from "../../../../core/rules/index.ts";
import type { Terminal } from "../../../io/terminal.ts";
import { type ConformanceFlags, readAdapterOptions } from "../flags.ts";
import { printList } from "../report-parts.ts";
import { runAndReport } from "../run-and-report.ts";
import { formatClientReport, toJunitCase } from "./client-text.ts";

/** Runs `kwire conformance --client`. */
export function testClient(terminal: Terminal, adapter: string[], flags: ConformanceFlags): Promise<void> {
  const report = new ClientReport(readAdapterOptions(adapter, flags, LATEST_CLIENT_SUITE));
  if (flags.list) return listChecks(terminal, report, flags);
  return runAndReport(terminal, flags, report, {
    formatText: () => formatClientReport(report, terminal.columns),
    describeJunit: () => ({ subject: "--client", cases: report.checks.map(toJunitCase) }),
  });
}

function listChecks(terminal: Terminal, { allChecks, options }: ClientReport, flags: ConformanceFlags): Promise<void> {
  const { wanted } = selectChecks(allChecks, options);
  const entries = wanted.map(({ id, story, rule: ruleId, needs, suite = 1, isLatent = false }) => {
    const { text, page } = getRule(ruleId);
    return { id, story, rule: text, ruleId, page, needs, suite, latent: isLatent };
  });
  return printList(terminal, flags, entries, ({ story, rule, latent }) =>
    latent ? `${story} No Kafka does this today. ${rule}` : `${story} ${rule}`,
  );
}
