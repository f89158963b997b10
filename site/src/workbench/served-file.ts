/** The file of `kwire serve FILE`. Its name arrives before its bytes. */
export interface IncomingFile {
  name: string;
  file: Promise<File>;
}

/** Fetches the file of `kwire serve FILE` with the token of its link. If that fails, `file` rejects with the reason. */
export async function fetchServedFile(root: string, token: string): Promise<IncomingFile> {
  const headers = { Authorization: `Bearer ${token}` };
  const response = await fetch(`${root}served-file`, { headers }).catch(() => undefined);
  const name = decodeURIComponent(response?.headers.get("Kwire-File-Name") ?? "");
  return { name, file: fileOf(response, name) };
}

async function fileOf(response: Response | undefined, name: string): Promise<File> {
  if (response?.status === 410) throw new Error(await response.text());
  if (!response?.ok || name === "")
    throw new Error("This link has expired. Run `kwire serve FILE` again, and open the link that it prints.");
  try {
    return new File([await response.blob()], name);
  } catch {
    throw new Error("The server has stopped, or the file is too large to copy. Drop the file on this page instead.");
  }
}
