import { execFileSync } from "node:child_process";
import { existsSync, renameSync, rmSync } from "node:fs";

/**
 * Installs Python packages into a folder, unless it exists.
 * @param args the packages, and further options of `pip install`
 */
export function installPackages(folder: string, args: readonly string[]): void {
  if (existsSync(folder)) return;
  const partial = `${folder}.${process.pid}`;
  execFileSync("python3", ["-m", "pip", "install", "--no-compile", "--upgrade", "--target", partial, ...args], {
    stdio: "pipe",
  });
  try {
    renameSync(partial, folder);
  } catch (error) {
    // Another test file has installed them meanwhile.
    if (!existsSync(folder)) throw error;
    rmSync(partial, { recursive: true });
  }
}
