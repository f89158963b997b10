// Passes files from any page to the workbench. A file only outlives its page in the browser's database.
import { DROPPED_DATABASE, DROPPED_FRAGMENT } from "./workbench-links.ts";

const STORE = "files";
const KEY = "last";

/** Opens files in the workbench. If the browser can't store them, the workbench asks for them again. */
export async function openInWorkbench(files: readonly File[]): Promise<void> {
  const { style } = document.documentElement;
  style.cursor = "progress";
  await useStore((store) => store.put(files, KEY)).catch(() => {});
  style.cursor = "";
  location.assign(`${document.body.dataset.root}workbench/${DROPPED_FRAGMENT}`);
}

/** Returns the files that another page has stored, and deletes them from the database. */
export async function takeDroppedFiles(): Promise<File[]> {
  try {
    const stored = await useStore<File[]>((store) => store.get(KEY));
    return await Promise.all(stored.map(copyFile));
  } catch {
    return [];
  } finally {
    await useStore((store) => store.clear()).catch(() => {});
  }
}

/** A stored file may not be readable after it's deleted. */
async function copyFile(file: File): Promise<File> {
  return new File([await new Response(file.stream()).blob()], file.name);
}

/** Runs a request, and returns its result once its transaction is complete. */
async function useStore<Result>(ask: (store: IDBObjectStore) => IDBRequest<Result>): Promise<Result> {
  const database = await new Promise<IDBDatabase>((resolve, reject) => {
    const opening = indexedDB.open(DROPPED_DATABASE);
    opening.onupgradeneeded = () => opening.result.createObjectStore(STORE);
    opening.onsuccess = () => resolve(opening.result);
    opening.onerror = () => reject(opening.error);
  });
  return new Promise<Result>((resolve, reject) => {
    const transaction = database.transaction(STORE, "readwrite");
    const request = ask(transaction.objectStore(STORE));
    transaction.oncomplete = () => resolve(request.result);
    transaction.onabort = () => reject(transaction.error);
  }).finally(() => database.close());
}
