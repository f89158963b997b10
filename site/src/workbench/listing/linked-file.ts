import { SITE_ROOT } from "../page.ts";
import type { ListSource } from "../visit.ts";

/** A file from the server. Its name arrives before its bytes. */
interface IncomingFile {
  name: string;
  file: Promise<File>;
}

/** Returns the name of a source's file, if its ID has it. */
export function findName({ kind, id }: ListSource): string | undefined {
  return kind === "site" ? id.slice(id.lastIndexOf("/") + 1) : undefined;
}

/**
 * Fetches the file of `kwire serve FILE`, or a capture of the site.
 * @throws Error with a sentence for the page. So does `file`.
 */
export async function fetchLinkedFile(source: ListSource, signal: AbortSignal | null = null): Promise<IncomingFile> {
  const { kind, id } = source;
  if (kind === "site") {
    const response = await fetch(SITE_ROOT + id, { signal });
    if (!response.ok) throw new Error(`The server responded with status ${response.status}.`);
    const name = findName(source)!;
    return { name, file: response.blob().then((blob) => new File([blob], name)) };
  }
  const headers = { Authorization: `Bearer ${id}` };
  const response = await fetch(`${SITE_ROOT}served-file`, { headers, signal }).catch(() => undefined);
  const name = decodeURIComponent(response?.headers.get("Kwire-File-Name") ?? "");
  if (response?.status === 410) throw new Error(await response.text());
  if (!response?.ok || name === "")
    throw new Error("This link has expired. Run `kwire serve FILE` again, and open the link that it prints.");
  return { name, file: readServedFile(response, name) };
}

async function readServedFile(response: Response, name: string): Promise<File> {
  try {
    return new File([await response.blob()], name);
  } catch {
    throw new Error("The server has stopped, or the file is too large to copy. Drop the file on this page instead.");
  }
}
