import { type Catalog, defaultCatalog } from "../../core/catalog/index.ts";
import * as today from "../../inspect/edit/index.ts";
import { foundText } from "../../inspect/render/index.ts";
import { describedSpan } from "./described-span.ts";
import { nodeOf, type Span, spanOf, withLazy } from "./span.ts";

/** @deprecated See docs/upgrading.md. */
export {
  type Anatomy,
  atVersion,
  type Change,
  type Doc,
  type Edit,
  type Editing,
  History,
  PRESETS,
  type Preset,
  presetDoc,
  presetValue,
  repaired,
  type Shared,
  type Subject,
  type Typed,
} from "../../inspect/edit/index.ts";
export { blanked, type Secret, secretsIn } from "./secrets.ts";

/** @deprecated See docs/upgrading.md. */
export type Place = today.Place & { id: string; span: Span; above: readonly Span[]; inside: Place | undefined };
/** @deprecated See docs/upgrading.md. */
export type Edited = Omit<today.Edited, "view"> & { view: View };
/** @deprecated See docs/upgrading.md. */
export type Ghost = today.Ghost & { id: string };
/** @deprecated See docs/upgrading.md. */
export interface View extends Omit<today.View, "root"> {
  root: Span;
  warnings: string[];
  places: ReadonlyMap<string, Place>;
  ids: ReadonlyMap<Span, string>;
  /** The node of `root`. */
  node: today.View["root"];
}

function viewOf(catalog: Catalog, view: today.View): View {
  const root = describedSpan(view.root, { catalog });
  const plain = { ...view, root, node: view.root, warnings: view.findings.map(foundText) };
  const whole: View = withLazy(plain, {
    places: () => new Map(placesIn(today.rootOf(view), []).map((place) => [place.id, place])),
    ids: () => new Map(Array.from(whole.places, ([id, { span }]) => [span, id])),
  });
  return whole;
}

function placesIn(own: today.Place, above: readonly Span[]): Place[] {
  const place = { ...own, id: today.idOf(own), span: spanOf(own.node), above } as Place;
  return [place, ...today.partsOf(place).flatMap((part) => placesIn(part, part.parent ? [...above, place.span] : []))];
}

/** @deprecated See docs/upgrading.md. */
export function openDoc(catalog: Catalog, doc: today.Doc): View {
  return viewOf(catalog, today.openDoc(catalog, doc));
}

/** @deprecated See docs/upgrading.md. */
export function applyEdit(catalog: Catalog, view: View, edit: today.Edit): Edited {
  const edited = today.applyEdit(catalog, { ...view, root: view.node }, edit);
  return { ...edited, view: viewOf(catalog, edited.view) };
}

/** @deprecated See docs/upgrading.md. */
export function editingOf(catalog: Catalog, view: View, place: Place): today.Editing {
  return today.editingOf(catalog, { ...view, root: view.node }, place);
}

/** @deprecated See docs/upgrading.md. */
export function ghostsOf(_catalog: Catalog, place: Place): Ghost[] {
  return today.ghostsOf(place).map((ghost) => ({ ...ghost, id: place.id }));
}

/** @deprecated See docs/upgrading.md. */
export function anatomyOf(span: Span, bytes: Uint8Array): ReturnType<typeof today.anatomyOf> {
  return today.anatomyOf(defaultCatalog(), nodeOf(span), bytes);
}

/** @deprecated See docs/upgrading.md. */
export function readShare(fragment: string): today.Shared | undefined {
  return today.readShare(fragment, today.MAX_LARGE_LINK_BYTES);
}

/** @deprecated See docs/upgrading.md. */
export function shareFragment(shared: today.Shared): string {
  return today.shareFragment(shared, today.MAX_LARGE_LINK_BYTES);
}
