// The order of CI's jobs. Many tests wait for a broker or a client, and jobs that only compute use that time.
import { listJobs } from "./ci-jobs.ts";

/** Two lists of jobs that run side by side. The next stage starts when both have ended. */
export interface Stage {
  foreground: string[];
  /** These only get the CPU time that the foreground leaves. So they must not judge a wait, or rely on a timeout. */
  background: string[];
}

const STAGES: readonly Stage[] = [
  { foreground: ["build-package"], background: [] },
  { foreground: ["slow"], background: ["downloads", "check"] },
  { foreground: ["kafka", "troubleshoot"], background: ["build-site", "oracle"] },
  // `kwire test client` runs fewer checks at once if the cores are busy, even with work of low priority.
  { foreground: ["clients", "limits", "tools", "browser", "package"], background: [] },
];

/** Returns the stages with the jobs that these parts need. */
export function planStages(parts: readonly string[]): Stage[] {
  const jobs = listJobs(parts);
  return STAGES.flatMap((stage) => {
    const foreground = stage.foreground.filter((job) => jobs.has(job));
    const background = stage.background.filter((job) => jobs.has(job));
    if (foreground.length > 0) return { foreground, background };
    return background.length > 0 ? { foreground: background, background: [] } : [];
  });
}
