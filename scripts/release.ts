// `npm run release -- VERSION [OWNER/NAME]`: does everything local for a release, and prints what is left for the owner.
// It never logs in, pushes or publishes.
import { formatOwnerSteps } from "./lib/owner-steps.ts";
import { planRelease, ReleaseError } from "./lib/plan-release.ts";
import { prepareRelease } from "./lib/prepare-release.ts";
import { ROOT } from "./lib/repository.mjs";

const [version, address, ...otherArgs] = process.argv.slice(2);
if (version === undefined || version.startsWith("-") || otherArgs.length > 0) {
  console.error("Usage: npm run release -- VERSION [OWNER/NAME]\n");
  console.error("The first release needs the repository on GitHub. See PUBLISHING.md.");
  process.exit(2);
}
try {
  const plan = planRelease(ROOT, version, address);
  const today = new Date().toISOString().slice(0, "YYYY-MM-DD".length);
  await prepareRelease(plan, today);
  console.log(`\n${formatOwnerSteps(plan)}`);
} catch (error) {
  if (!(error instanceof ReleaseError)) throw error;
  console.error(`release: ${error.message}`);
  process.exitCode = 1;
}
