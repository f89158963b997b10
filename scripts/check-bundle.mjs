// Exits with 0 if `./kwire` can run `dist/bin/kwire.cjs`, because nothing has changed since it was built.
import { isCommandCurrent } from "./lib/build-stamps.mjs";

process.exitCode = isCommandCurrent() ? 0 : 1;
