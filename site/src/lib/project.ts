import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type ProjectAddresses, parseAddresses } from "../../../src/core/text/index.ts";
import { ROOT } from "./library/module.ts";

/** Where people find kwire, according to package.json. */
export const project: ProjectAddresses = parseAddresses(JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8")));
