import { takeDroppedFiles } from "../scripts/dropped-files.ts";
import { ERROR_MS, showNotice } from "./notice.ts";

/** Opens the files that were dropped on another page, or asks for them again. */
export async function openDropped(open: (files: File[]) => void): Promise<void> {
  const files = await takeDroppedFiles();
  if (files.length > 0) open(files);
  else showNotice("Your browser couldn't pass the file to this page. Open or drop it here.", ERROR_MS);
}
