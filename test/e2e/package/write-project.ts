import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** Writes a user's project of ES modules into a folder. */
export function writeProject(folder: string, files: Record<string, string>): void {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "package.json"), JSON.stringify({ type: "module" }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
}
