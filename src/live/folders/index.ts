/** Opens files, and lists folders without the files that macOS adds to them. @module */

export { listFilesBelow, listFolder, listFolderEntries } from "./list-folder.ts";
export { openFile } from "./open-file.ts";
export { readStart } from "./read-start.ts";
