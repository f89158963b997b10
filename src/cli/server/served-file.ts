import { accessSync, constants, createReadStream, statSync } from "node:fs";
import type { RequestListener } from "node:http";
import { basename } from "node:path";
import { pipeline } from "node:stream";
import { KwireError } from "../../core/error/index.ts";
import { createToken, hasToken } from "./guards.ts";
import { refuse } from "./local-server.ts";

/** The site has no file of this name, so its service worker doesn't store the response. */
export const FILE_ROUTE = "/served-file";

/** A file of the user that the workbench can fetch. */
export interface ServedFile {
  /** The page that opens it, from the site's root. Browsers don't put the part after `#` into a Referer header. */
  page: string;
  /** Responds to {@link FILE_ROUTE}. It reads the file each time, so a reload shows what was added. */
  listener: RequestListener;
}

/**
 * Offers a file to those who have its link.
 * @throws KwireError `file` if it can't be read
 */
export function serveFile(path: string): ServedFile {
  const problem = problemOf(path);
  if (problem) throw new KwireError(problem, { code: "file", location: path });
  const token = createToken();
  const listener: RequestListener = (request, response) => {
    response.setHeader("Cache-Control", "no-store");
    if (!hasToken(request, token)) return refuse(response, 403, "Open the link that kwire serve printed.");
    const problem = problemOf(path);
    if (problem) return refuse(response, 410, `${basename(path)}: ${problem}`);
    response.writeHead(200, {
      "Content-Type": "application/octet-stream",
      "Kwire-File-Name": encodeURIComponent(basename(path)),
    });
    // An error closes the connection, so the browser can't take a part for the whole.
    pipeline(createReadStream(path, { highWaterMark: 1 << 20 }), response, () => {});
  };
  return { page: `workbench/#file=${token}`, listener };
}

function problemOf(path: string): string | undefined {
  const pipe = "expected a file, got a pipe or device. Save its bytes to a file first.";
  if (path === "-") return pipe;
  try {
    accessSync(path, constants.R_OK);
    const stats = statSync(path);
    if (stats.isDirectory()) return "expected a file, got a folder. Name a capture or a .log file in it.";
    return stats.isFile() ? undefined : pipe;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "ENOENT") return "no such file. Check the path.";
    return `the file can't be read (${code}). Check its path and permissions.`;
  }
}
