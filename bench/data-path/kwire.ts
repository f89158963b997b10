// `node kwire.ts simple|fast [FOLDER]`: a column of a built kafka-wire package.
import { loadBuild } from "./calls.ts";
import { CALLS, makeLibrary } from "./kwire-library.ts";
import { makeTasks, serveTasks } from "./serve-tasks.ts";

const [column, folder] = process.argv.slice(2);
const build = await loadBuild(folder);
await serveTasks(makeTasks(makeLibrary(build, CALLS[column!]!(build))));
