import { AREAS } from "./change-kinds.ts";
import { CORRECTIONS } from "./changes.ts";

/** Writes the corrections as docs/upgrading.md must show them: a table for each area, the newest first. */
export function correctionsText(): string {
  const tables = AREAS.map((area) => {
    const rows = CORRECTIONS.filter((own) => own.area === area).map(
      ({ since, now, reason, changesExitCode }) =>
        `| ${since} | ${now} | ${reason} | ${changesExitCode ? "yes" : ""} |\n`,
    );
    return `### ${area}\n\n| since | result | reason | exit code |\n|---|---|---|---|\n${rows.join("")}`;
  });
  return tables.join("\n");
}
