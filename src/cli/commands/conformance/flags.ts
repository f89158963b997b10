import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { AdapterOptions } from "../../../conformance/shared/index.ts";
import { fileError } from "../../io/input.ts";
import { type CatalogFlags, usage } from "../arguments.ts";
import type { BrokerFlags } from "../send/broker-flags.ts";
import type { TestSubject } from "./help.ts";

/** The flags of `kwire conformance`. */
export interface ConformanceFlags extends BrokerFlags, CatalogFlags {
  list?: boolean;
  suite?: string;
  strict?: boolean;
  only?: string[];
  skip?: string[];
  knownFailures?: string;
  baseline?: string;
  updateBaseline?: boolean;
  json?: boolean;
  junit?: string;
  client?: boolean;
  codec?: boolean;
  printAdapter?: string | true;
  save?: string;
  /** In milliseconds. */
  explore?: number;
  seed?: number;
  case?: string[];
  serve?: boolean;
  failOnNotes?: boolean;
  jobs?: number;
  to?: string;
  keep?: boolean;
}

/** Returns what the flags test. */
export function chooseSubject({ client, codec }: ConformanceFlags): TestSubject {
  return client ? "client" : codec ? "codec" : "broker";
}

/** Returns the number of the suite. The default stays 1, so that a new release doesn't fail a run that passed. */
export function chooseSuite({ suite = "1" }: ConformanceFlags, latest: number): number {
  if (suite === "latest") return latest;
  if (/^[1-9]\d*$/.test(suite) && Number(suite) <= latest) return Number(suite);
  throw usage(
    "conformance",
    `--suite: expected ${latest > 1 ? `1 to ${latest}` : "1"} or latest, got ${JSON.stringify(suite)}`,
  );
}

/** Reads the flags of `--client` and `--codec`. */
export function readAdapterOptions(command: string[], flags: ConformanceFlags, latestSuite: number): AdapterOptions {
  const { timeout = flags.serve ? Infinity : 30, save: folder } = flags;
  const keepsFiles = flags.explore !== undefined || flags.case !== undefined;
  const save = folder === undefined ? undefined : saveFile.bind(undefined, folder, keepsFiles);
  return { ...flags, command, suite: chooseSuite(flags, latestSuite), timeoutMs: 1000 * timeout, save };
}

/** @param keepsFiles gives the file a number if another one has its name */
function saveFile(folder: string, keepsFiles: boolean, name: string, content: Uint8Array | string): string {
  const locate = (suffix: string): string => join(folder, name.replace(/\.[^/]*$/, `${suffix}$&`).replaceAll("/", "."));
  let path = locate("");
  try {
    mkdirSync(folder, { recursive: true });
    for (let number = 2; keepsFiles && existsSync(path); number++) {
      if (readFileSync(path).equals(Buffer.from(content))) return path;
      path = locate(`.${number}`);
    }
    writeFileSync(path, content, { flag: keepsFiles ? "wx" : "w" });
    return path;
  } catch (error) {
    throw fileError(path, error as Error);
  }
}
