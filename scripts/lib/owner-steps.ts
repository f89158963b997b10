import { parseAddresses } from "../../src/core/text/index.ts";
import { askGit } from "./git.ts";
import type { ReleasePlan } from "./plan-release.ts";

/** Writes the steps of a release that need the owner's logins. PUBLISHING.md gives the reasons. */
export function formatOwnerSteps({ checkout, version, tag, repository, isLaunch }: ReleasePlan): string {
  const origin = askGit(checkout, "config", "remote.origin.url");
  const isOtherOrigin = origin !== undefined && parseAddresses({ repository: origin }).repository !== repository;
  const addRemote = origin === undefined ? `git remote add origin ${repository}.git\n     ` : "";
  const push = `${addRemote}git push --atomic ${isOtherOrigin ? `${repository}.git` : "origin"} main ${tag}`;
  if (!isLaunch)
    return `${version} is ready, and isn't published yet.

1. If the release workflow has never published, add it as a trusted publisher
   now. See "Publish a release" in PUBLISHING.md.
2. Push. The workflow then tests and publishes the release.
     ${push}

If npm has no version yet, follow "Publish for the first time" there instead.`;
  return `${version} is ready, and isn't published yet.

Step 1 makes the losses of client libraries public. To tell maintainers first,
send the reports that this prints:
  npm run -s script -- client-reports --standalone

1. Publish on npm:
     npm login
     npm publish ./kafka-wire-${version}.tgz
2. When the first command prints ${version}, push:
     npm view kafka-wire version
     ${push}
3. Choose the source "GitHub Actions", then run the site's workflow:
     ${repository}/settings/pages
     ${repository}/actions/workflows/site.yml
4. Enable private vulnerability reporting:
     ${repository}/settings/security_analysis
5. Send the reports:
     npm run -s script -- client-reports`;
}
