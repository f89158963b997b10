// A reload of the tab, or a visit to another page, keeps the reader's place in a list.
// The tab's history can't have it, because browsers limit how often that may change.
import type { EntriesPlace } from "./entries-tab.ts";
import type { RecordsPlace } from "./records/records-tab.ts";
import type { ScopePlace } from "./scope-bar.ts";

/** The filters, the scope and the selected rows of a list. Its tab is in the history. */
export interface ListPlace {
  entries: EntriesPlace;
  /** Only for a capture. */
  tabs: TabsPlace | undefined;
}

/** What only a capture has. */
export interface TabsPlace {
  scope: ScopePlace;
  records: RecordsPlace;
}

/** @param id the list's ID in the tab's history */
export function keepPlace(id: number, place: ListPlace): void {
  try {
    sessionStorage.setItem(`list ${id}`, JSON.stringify(place));
  } catch {
    // The tab's storage is full. The list then opens at its start.
  }
}

/** Returns the place that a list had when it was last seen. */
export function keptPlace(id: number): ListPlace | undefined {
  const stored = sessionStorage.getItem(`list ${id}`);
  return stored === null ? undefined : JSON.parse(stored);
}
