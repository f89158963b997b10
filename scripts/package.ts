// `npm run package`: builds the tarball of a release, and prints its path. The release workflow runs this too.
import { packRelease } from "./lib/pack-release.ts";
import { ROOT } from "./lib/repository.mjs";
import { run } from "./lib/run.ts";

const { code } = await run(process.execPath, ["scripts/prepack.ts"]);
if (code === 0) console.log(await packRelease(ROOT, ROOT));
process.exitCode = code;
