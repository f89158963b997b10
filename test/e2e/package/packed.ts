import { once } from "node:events";
import { existsSync, mkdtempSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { spawn } from "cross-spawn";

/** The root of the checkout. */
export const ROOT: string = fileURLToPath(new URL("../../..", import.meta.url));

/**
 * Packs the built package as it would be published.
 * @param directory where to
 * @param checkout this one by default
 * @returns the tarball's path
 * @throws Error where it has not been built
 */
export async function packPackage(directory: string, checkout: string = ROOT): Promise<string> {
  if (!existsSync(join(checkout, "dist/public/index.d.ts")))
    throw new Error("dist/ is missing or incomplete: run `npm run build -- --package` first");
  // The scripts would build it again.
  const pack = await outputOf("npm", ["pack", "--ignore-scripts", "--json", "--pack-destination", directory], {
    cwd: checkout,
  });
  const packed = JSON.parse(pack) as { filename: string }[] | Record<string, { filename: string }>;
  return join(directory, Object.values(packed)[0]!.filename);
}

/**
 * Installs the package with others in a new temporary folder, and returns that folder.
 * @param source a tarball, or a built checkout, which is packed first
 */
export async function installPackage(others: readonly string[], source: string): Promise<string> {
  const cwd = mkdtempSync(join(tmpdir(), "kwire-installed-"));
  const tarball = source.endsWith(".tgz") ? source : await packPackage(cwd, source);
  writeFileSync(join(cwd, "package.json"), JSON.stringify({ private: true }));
  await outputOf("npm", ["install", "--no-audit", "--no-fund", tarball, ...others], { cwd });
  return cwd;
}

/** How a program is run. */
export interface RunOptions {
  cwd: string;
  /** A folder to look for programs in first. */
  bin?: string | undefined;
  stdin?: string;
}

/** Returns the variables of a user's shell, without the checkout's commands. */
export function createUserEnvironment(bin?: string): NodeJS.ProcessEnv {
  const paths = (process.env.PATH ?? "").split(delimiter).filter((path) => !path.includes("node_modules"));
  const env: NodeJS.ProcessEnv = { PATH: [...(bin === undefined ? [] : [bin]), ...paths].join(delimiter) };
  for (const [name, value] of Object.entries(process.env)) {
    // What npm and vitest tell their children would change what is tested.
    if (
      name.toUpperCase() !== "PATH" &&
      !/^(npm_(lifecycle|package|execpath|node|command|config_(noproxy|globalconfig|prefix|local_prefix|global_prefix))|NODE(?!_EXTRA_CA_CERTS)|VITEST|INIT_CWD)/.test(
        name,
      )
    )
      env[name] = value;
  }
  return env;
}

/**
 * Runs a program to its end, away from the checkout's commands.
 * @returns its stdout
 * @throws Error with its stderr where it fails
 */
export async function outputOf(
  command: string,
  args: readonly string[],
  { cwd, bin, stdin }: RunOptions,
): Promise<string> {
  const child = spawn(command, args, { cwd, env: createUserEnvironment(bin) });
  // A command that reads nothing may be gone before it is given anything; how it ended says more.
  child.stdin.on("error", () => {}).end(stdin ?? "");
  const [stdout, stderr, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "close")]);
  if (code !== 0) throw new Error(`${command} ${args.join(" ")}: exit code ${code}\n${stdout}${stderr}`);
  return stdout;
}

/** Makes `cwd` a git repository with one commit: the files of `tree` that git doesn't ignore. */
export async function commitAll(cwd: string, tree: string = cwd): Promise<void> {
  const settings = ["user.name=test", "user.email=test@localhost", "commit.gpgsign=false"].flatMap((text) => [
    "-c",
    text,
  ]);
  await outputOf("git", ["init"], { cwd });
  await outputOf("git", ["--git-dir", join(cwd, ".git"), "--work-tree", tree, "add", "--all"], { cwd: tree });
  await outputOf("git", [...settings, "commit", "--quiet", "--message", "test"], { cwd });
}

/** Adds up the sizes of the files below a folder. */
export function bytesBelow(directory: string): number {
  return readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .reduce((sum, { parentPath, name }) => sum + statSync(join(parentPath, name)).size, 0);
}
