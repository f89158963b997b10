const MACOS_NAME = /(?:^|\/)(?:\._[^/]*|\.DS_Store|__MACOSX)(?:\/|$)/;

/**
 * Whether a name, or a part of a path with `/`, is one that macOS adds to folders. Finder leaves `.DS_Store`. Archives and
 * shared disks keep a file's attributes in `._NAME`, and a zip has those in `__MACOSX`.
 */
export function isAddedByMacos(path: string): boolean {
  return MACOS_NAME.test(path);
}
