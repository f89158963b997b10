import { provideWords } from "../../../src/core/catalog/index.ts";

/** Loads the descriptions of fields and errors. They are a large part of the catalogue, so the page starts without them. */
export async function loadWords(): Promise<void> {
  try {
    provideWords((await import("../../../src/core/catalog/catalog-words.ts")).catalogWords);
  } catch {
    // Without a network, there are only names.
  }
}
