const ADDED_FILE = /(?:^|\/)(?:\._[^/]*|\.DS_Store)$/;
const ADDED_FOLDER = /(?:^|\/)__MACOSX(?:\/|$)/;

/**
 * Whether a name, or a path with `/`, is one that macOS adds to folders. Finder leaves `.DS_Store`. Archives and shared
 * disks keep a file's attributes in the file `._NAME`, and a zip has those in `__MACOSX`.
 * @param isFile false for a folder or a link, such as the partition `._orders-0`
 */
export function isAddedByMacos(path: string, isFile: boolean = true): boolean {
  return ADDED_FOLDER.test(path) || (isFile && ADDED_FILE.test(path));
}
