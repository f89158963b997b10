import { provideWords } from "kafka-wire/internal/catalog";

/** Loads the descriptions of fields and errors. They are a large part of the catalogue, so the page starts without them. */
export async function loadWords(): Promise<void> {
  try {
    provideWords((await import("kafka-wire/internal/words")).catalogWords);
  } catch {
    // Without a network, there are only names.
  }
}
