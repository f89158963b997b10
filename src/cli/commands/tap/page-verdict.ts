import { listFaults, type TapReport, type Trial, verdictTitle } from "../../../troubleshoot/verdict/index.ts";
import type { JsonReply } from "./json-reply.ts";
import type { GivenVerdict, ServedVerdicts } from "./served-verdicts.ts";
import { warningLines } from "./verdict-text.ts";

interface Source {
  verdicts: ServedVerdicts;
  tap: Trial;
  recent: { readonly last: number };
}

/**
 * Gives the workbench the newest verdict, unless the page has it, and says what has happened since. A GET never judges.
 * A POST first does its `action`: `wire` or `log` to judge, or `restart`.
 * @throws Error if the action is unknown
 */
export async function replyWithVerdict(source: Source, method: string, query: URLSearchParams): Promise<JsonReply> {
  const { verdicts, tap, recent } = source;
  if (method === "POST") await act(verdicts, query.get("action"));
  const { latest } = verdicts;
  if (!latest) return [200, { number: 0, laterExchanges: 0, hasOtherFaults: false }];
  const { number, report, lastExchange } = latest;
  return [
    200,
    {
      number,
      laterExchanges: recent.last - lastExchange,
      hasOtherFaults: stateOf(report.faults) !== stateOf(listFaults(tap)),
      shown: query.get("known") === String(number) ? undefined : shownOf(latest),
    },
  ];
}

function act(verdicts: ServedVerdicts, action: string | null): Promise<unknown> {
  if (action === "restart") return verdicts.restartTest();
  if (action === "wire" || action === "log") return verdicts.give(action);
  throw new Error(`action: expected wire, log or restart, got ${JSON.stringify(action)}`);
}

function stateOf(faults: TapReport["faults"]): string {
  return faults.map(({ id, hits, removed }) => `${id} ${hits} ${removed}`).join();
}

function shownOf({ isFinal, judgement, report: { faults } }: GivenVerdict): object {
  const { verdict, hasAssertion, basis, reasons, rows, checked, limits, expectations } = judgement;
  // Those with a picture come from the diagnosis, which the page shows below.
  const findings = judgement.findings.filter((finding) => !("picture" in finding));
  findings.sort((a, b) => Number(a.severity === "note") - Number(b.severity === "note"));
  const title = verdictTitle(judgement);
  const warnings = warningLines(judgement);
  return {
    title,
    verdict,
    hasAssertion,
    isFinal,
    basis,
    warnings,
    reasons,
    rows,
    checked,
    limits,
    expectations,
    faults,
    findings,
  };
}
