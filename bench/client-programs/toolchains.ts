// Installs a library and builds a program, in each language that the programs have.
import { copyFileSync, mkdirSync, writeFileSync } from "node:fs";
import { extname, join, parse } from "node:path";
import { run } from "../../test/e2e/clients/install.ts";

export const CACHE = join(import.meta.dirname, "../../.cache/client-programs");
/** All Rust programs share this folder, so that librdkafka is compiled once. */
const CARGO_TARGET = join(CACHE, "cargo-target");

export type Command = readonly [executable: string, args: readonly string[]];

export interface Toolchain {
  /** Installs a release into a folder. */
  install(packageName: string, release: string, folder: string): Promise<unknown>;
  /** Returns the command that runs a source file in that folder. */
  build(source: string): Promise<Command>;
}

const python: Toolchain = {
  install: (packageName, release, folder) =>
    run("python3", [
      "-m",
      "pip",
      "install",
      "--no-compile",
      "--upgrade",
      "--target",
      folder,
      `${packageName}==${release}`,
    ]),
  build: async (source) => ["python3", [source]],
};

const javascript: Toolchain = {
  install: (packageName, release, folder) =>
    run("npm", ["install", "--no-audit", "--prefix", folder, `${packageName}@${release}`]),
  build: async (source) => [process.execPath, [source]],
};

const go: Toolchain = {
  async install(packageName, release, folder) {
    writeFileSync(join(folder, "go.mod"), "module program\n");
    await run("go", ["get", `${packageName}@v${release}`], { cwd: folder });
  },
  async build(source) {
    const { dir, name } = parse(source);
    const executable = join(dir, name);
    await run("go", ["build", "-o", executable, source], { cwd: dir });
    return [executable, []];
  },
};

const rust: Toolchain = {
  async install(packageName, release, folder) {
    const dependency = `${packageName} = { version = "=${release}", default-features = false }`;
    const manifest = ["[package]", 'name = "program"', 'edition = "2024"', "[dependencies]", dependency, "[workspace]"];
    writeFileSync(join(folder, "Cargo.toml"), manifest.join("\n"));
    mkdirSync(join(folder, "src"), { recursive: true });
  },
  async build(source) {
    const { dir, name } = parse(source);
    const executable = join(dir, name);
    copyFileSync(source, join(dir, "src/main.rs"));
    await run("cargo", ["build", "--target-dir", CARGO_TARGET], { cwd: dir });
    copyFileSync(join(CARGO_TARGET, "debug/program"), executable);
    return [executable, []];
  },
};

const BY_EXTENSION: Readonly<Record<string, Toolchain>> = { ".py": python, ".mjs": javascript, ".go": go, ".rs": rust };

export function getToolchain(file: string): Toolchain {
  const toolchain = BY_EXTENSION[extname(file)];
  if (!toolchain) throw new Error(`${file}: expected one of ${Object.keys(BY_EXTENSION).join(", ")}`);
  return toolchain;
}
