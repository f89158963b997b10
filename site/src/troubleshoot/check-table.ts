import { CHECKS } from "../../../src/troubleshoot/diagnosis/index.ts";
import { allSituations, principleTitles } from "../../../src/troubleshoot/situations/index.ts";

/** A kind of finding. */
interface CheckRow {
  id: string;
  title: string;
  /** When kwire reports it, apart from `foundLiveIf`. */
  foundIf: string;
  /** The rule for a live cluster, if it has its own. */
  foundLiveIf: string | undefined;
  /** Whether no capture of clients can show it. */
  isLiveOnly: boolean;
  /** If it's a cause, the IDs that it is reported instead of. */
  explains: string[];
}

/** In the catalogue, these words begin the rule for a live cluster. */
const LIVE_RULE = "On a live cluster, ";

/** Returns the findings of each principle. A check comes before its causes. */
export function checkTable(): { id: string; title: string; rows: CheckRow[] }[] {
  const checks = CHECKS.map(({ kinds }) => {
    const ids: string[] = kinds.map(({ id }) => id);
    return { id: ids.at(-1)!, causes: ids.slice(0, -1) };
  });
  const findings = allSituations().flatMap(({ id, title, finding }) => {
    const explains = checks.filter(({ causes }) => causes.includes(id)).map((check) => check.id);
    const isLiveOnly = !checks.some((check) => check.id === id) && explains.length === 0;
    return finding ? { id, title, ...finding, ...rulesOf(finding.foundIf), isLiveOnly, explains } : [];
  });
  return Object.entries(principleTitles()).map(([id, title]) => {
    const own = new Map(findings.filter(({ principle }) => principle === id).map((row) => [row.id, row]));
    const ids = checks.filter((check) => own.has(check.id)).flatMap((check) => [check.id, ...check.causes]);
    return { id, title, rows: [...new Set([...ids, ...own.keys()])].flatMap((name) => own.get(name) ?? []) };
  });
}

function rulesOf(text: string): Pick<CheckRow, "foundIf" | "foundLiveIf"> {
  const [first, ...live] = text.split(LIVE_RULE).map((part) => part.trim());
  const rule = live.map((part) => part[0]!.toUpperCase() + part.slice(1)).join(" ") || undefined;
  return first ? { foundIf: first, foundLiveIf: rule } : { foundIf: rule!, foundLiveIf: undefined };
}
