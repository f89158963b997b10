/** Lists folders, without the files that macOS adds to them. @module */

export { listFilesBelow, listFolder, listFolderEntries } from "./list-folder.ts";
export { readStart } from "./read-start.ts";
