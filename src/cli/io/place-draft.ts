// Puts a finished draft in place. A file that it replaces keeps its owner, group and other names, and a private one its ACL.
import * as fs from "node:fs";
import { openFile } from "../../live/folders/index.ts";
import { readCopies } from "./read-bounded.ts";

const GROUP_READS = 0o040;
const OTHERS_READ = 0o004;

/**
 * Renames a draft, unless that would change who can read the target.
 * @param mode replaces the earlier file's mode
 * @returns false if you must copy the draft instead
 */
export function renameDraft(draft: string, target: string, mode: number | undefined): boolean {
  const earlier = fs.statSync(target, { throwIfNoEntry: false });
  // Only root can make another user's file private. A private draft takes its place.
  const user = process.geteuid?.() ?? 0;
  if (!earlier || (mode !== undefined && user !== 0 && user !== earlier.uid)) {
    fs.renameSync(draft, target);
    return true;
  }
  mode ??= earlier.mode;
  if (earlier.nlink > 1 || mayHaveAcl(mode)) return false;
  try {
    fs.chownSync(draft, earlier.uid, earlier.gid);
    fs.chmodSync(draft, mode);
    fs.renameSync(draft, target);
    return true;
  } catch {
    // The file is another user's, or a container has mounted it.
    return false;
  }
}

/**
 * Copies a draft into the target. A failure can leave the target incomplete.
 * @param mode replaces the target's mode
 */
export function copyDraft(draft: string, target: string, mode: number | undefined): void {
  using file = openFile(target, "r+");
  if (mode !== undefined) fs.fchmodSync(file.fd, mode);
  fs.ftruncateSync(file.fd);
  for (const chunk of readCopies(draft)) fs.writeFileSync(file.fd, chunk);
}

/** Node can't read ACLs. One that adds a reader to a private file shows as the group's permission to read. */
function mayHaveAcl(mode: number): boolean {
  return (mode & (GROUP_READS | OTHERS_READ)) === GROUP_READS;
}
