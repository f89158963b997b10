/** The keys of package.json that say where kwire is. */
export interface AddressKeys {
  repository?: string | { url: string };
  homepage?: string;
}

/** Where people find kwire. */
export interface ProjectAddresses {
  /** The repository's web page, without a slash at the end. */
  repository: string | undefined;
  /** The site's root, with a slash at the end. */
  homepage: string | undefined;
  /** What `npm install` takes to install from git. Without a repository, the reader must fill in `URL`. */
  gitSource: string;
  /** Whether the package is on npm. The first release sets both addresses, so this is true if both are set. */
  isPublished: boolean;
}

/** Reads the addresses in package.json. The repository can be an HTTPS or SSH address, or npm's `github:OWNER/NAME`. */
export function parseAddresses(keys: AddressKeys): ProjectAddresses {
  const repository = (typeof keys.repository === "object" ? keys.repository.url : keys.repository)
    ?.replace(/^git\+/, "")
    .replace(/^(?:github:)?(?=[\w-]+\/[\w.-]+$)/, "https://github.com/")
    .replace(/^(?:ssh:\/\/)?git@([^:/]+)[:/]/, "https://$1/")
    .replace(/(?:\.git)?\/?$/, "");
  const homepage = keys.homepage ? keys.homepage.replace(/\/?$/, "/") : undefined;
  const gitSource = repository ? `git+${repository}.git` : "git+URL";
  return { repository, homepage, gitSource, isPublished: Boolean(repository && homepage) };
}

/** Returns the command that puts `kwire` on the user's path. */
export function formatInstallCommand({ isPublished, gitSource }: ProjectAddresses): string {
  return `npm install -g ${isPublished ? "kafka-wire" : `--install-links ${gitSource}`}`;
}
