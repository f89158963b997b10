// Stops `npm publish` and `npm pack` from making another package than `npm run package`. Runs with nothing installed.
import { readFileSync } from "node:fs";

const { name, version, repository } = JSON.parse(readFileSync("package.json", "utf8"));
const isPublishing = process.env.npm_command === "publish";
// Without a repository, there is no address for the README's links either way.
if (isPublishing || (repository && process.env.npm_command === "pack")) {
  console.error("kwire: npm would pack the checkout's README, whose links don't work in a package. Run this instead:");
  console.error(`\n  npm run package\n${isPublishing ? `  npm publish ./${name}-${version}.tgz\n` : ""}`);
  process.exit(1);
}
