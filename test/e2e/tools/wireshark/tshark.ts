import { execFile } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import { generateWireshark } from "../../../../src/generate/index.ts";

const run = promisify(execFile);
const SCRIPT = fileURLToPath(new URL("tshark.sh", import.meta.url));

/** The installed tshark, and the newest one: they have different versions of Lua. */
export const TSHARKS = ["installed", "newest"] as const;
export type Tshark = (typeof TSHARKS)[number];

/**
 * Reads a capture with the plugin.
 * @param keyLog decrypts TLS
 * @returns what tshark prints
 */
export async function runTshark(
  tshark: Tshark,
  capture: Uint8Array,
  args: readonly string[],
  keyLog = "",
): Promise<string> {
  const directory = mkdtempSync(join(tmpdir(), "kwire-tshark-"));
  try {
    writeFileSync(join(directory, "kwire.lua"), generateWireshark(defaultCatalog()));
    writeFileSync(join(directory, "capture"), capture);
    writeFileSync(join(directory, "keys"), keyLog);
    const { stdout } = await run(SCRIPT, [tshark, directory, "capture", ...args], { maxBuffer: 2 ** 30 });
    return stdout;
  } finally {
    rmSync(directory, { recursive: true });
  }
}
