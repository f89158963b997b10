import { CHECKS } from "kafka-wire/internal/diagnosis";
import { allSituations, principleTitles } from "kafka-wire/internal/situations";

/** A kind of finding. */
interface CheckRow {
  id: string;
  title: string;
  foundIf: string;
  /** If it's a cause, the IDs that it is reported instead of. */
  explains: string[];
}

/** Returns the findings of each principle. A check comes before its causes. */
export function checkTable(): { id: string; title: string; rows: CheckRow[] }[] {
  const checks = CHECKS.map(({ kinds }) => {
    const ids: string[] = kinds.map(({ id }) => id);
    return { id: ids.at(-1)!, causes: ids.slice(0, -1) };
  });
  const findings = allSituations().flatMap(({ id, title, finding }) => {
    const explains = checks.filter(({ causes }) => causes.includes(id)).map((check) => check.id);
    return finding ? { id, title, ...finding, explains } : [];
  });
  return Object.entries(principleTitles()).map(([id, title]) => {
    const own = new Map(findings.filter(({ principle }) => principle === id).map((row) => [row.id, row]));
    const ids = checks.filter((check) => own.has(check.id)).flatMap((check) => [check.id, ...check.causes]);
    return { id, title, rows: [...new Set([...ids, ...own.keys()])].flatMap((name) => own.get(name) ?? []) };
  });
}
