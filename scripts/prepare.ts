// Builds the package if npm installs it from a git URL or a folder: npm then runs `prepare`, but not `prepack`. It also runs
// `prepare` after installing the checkout's own dependencies, which needs no build. Runs with nothing installed.
import { existsSync, realpathSync } from "node:fs";
import { ROOT, SITE_ARCHIVE } from "./lib/repository.mjs";

const { env } = process;
const isGlobal = env.npm_config_global === "true" || env.npm_config_location === "global";
// npm sets this while it works in its temporary clone.
const gitUrl = env._PACOTE_NO_PREPARE_?.split("\n").at(-1);

// Removing npm's link isn't enough: by then, npm has also deleted the dependencies that it had unpacked.
if (isGlobal && gitUrl && env.npm_config_install_links !== "true") {
  console.error("kwire: npm would link the command to a temporary clone, and then delete the clone. Run this instead:");
  console.error(`\n  npm install -g --install-links ${gitUrl}\n`);
  process.exit(1);
}

const project = env.npm_config_local_prefix ?? ROOT;
const isCheckout = existsSync(project) && realpathSync.native(project) === realpathSync.native(ROOT);
const installsPackage = !isCheckout || isGlobal || env.npm_command === "link";
if (installsPackage && !existsSync(SITE_ARCHIVE)) await import("./prepack.ts");
