// Tests import fast-check from here. Without a seed, it would try other values in each run.
import * as fc from "fast-check";
import { SEED } from "./random.ts";

fc.configureGlobal({ seed: SEED });

export { fc };
