import { type Catalog, defaultCatalog } from "../../core/catalog/index.ts";
import * as today from "../../inspect/edit/index.ts";
import { foundText } from "../../inspect/render/index.ts";
import { describedSpan } from "./described-span.ts";
import { nodeOf, type Span, spanOf, withLazy } from "./span.ts";

export {
  /** @deprecated Internal, with no replacement. */
  type Anatomy,
  /** @deprecated Internal, with no replacement. */
  atVersion,
  /** @deprecated Internal, with no replacement. */
  type Change,
  /** @deprecated Internal, with no replacement. */
  type Doc,
  /** @deprecated Internal, with no replacement. */
  type Edit,
  /** @deprecated Internal, with no replacement. */
  type Editing,
  /** @deprecated Internal, with no replacement. */
  History,
  /** @deprecated Internal, with no replacement. */
  PRESETS,
  /** @deprecated Internal, with no replacement. */
  type Preset,
  /** @deprecated Internal, with no replacement. */
  presetDoc,
  /** @deprecated Use `kwire encode --preset NAME --print-json`. */
  presetValue,
  /** @deprecated Internal, with no replacement. */
  repaired,
  /** @deprecated Internal, with no replacement. */
  type Shared,
  /** @deprecated Internal, with no replacement. */
  type Subject,
  /** @deprecated Internal, with no replacement. */
  type Typed,
} from "../../inspect/edit/index.ts";
export {
  blanked,
  type Secret,
  secretsIn,
} from "./secrets.ts";

/** @deprecated Internal, with no replacement. */
export type Place = today.Place & { id: string; span: Span; above: readonly Span[]; inside: Place | undefined };
/** @deprecated Internal, with no replacement. */
export type Edited = Omit<today.Edited, "view"> & { view: View };
/** @deprecated Internal, with no replacement. */
export type Ghost = today.Ghost & { id: string };
/** @deprecated Internal, with no replacement. */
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

/** @deprecated Internal, with no replacement. */
export function openDoc(catalog: Catalog, doc: today.Doc): View {
  return viewOf(catalog, today.openDoc(catalog, doc));
}

/** @deprecated Internal, with no replacement. */
export function applyEdit(catalog: Catalog, view: View, edit: today.Edit): Edited {
  const edited = today.applyEdit(catalog, { ...view, root: view.node }, edit);
  return { ...edited, view: viewOf(catalog, edited.view) };
}

/** @deprecated Internal, with no replacement. */
export function editingOf(catalog: Catalog, view: View, place: Place): today.Editing {
  return today.editingOf(catalog, { ...view, root: view.node }, place);
}

/** @deprecated Internal, with no replacement. */
export function ghostsOf(_catalog: Catalog, place: Place): Ghost[] {
  return today.ghostsOf(place).map((ghost) => ({ ...ghost, id: place.id }));
}

/** @deprecated Internal, with no replacement. */
export function anatomyOf(span: Span, bytes: Uint8Array): ReturnType<typeof today.anatomyOf> {
  return today.anatomyOf(defaultCatalog(), nodeOf(span), bytes);
}

/** @deprecated Internal, with no replacement. */
export function readShare(fragment: string): today.Shared | undefined {
  return today.readShare(fragment, today.MAX_LARGE_LINK_BYTES);
}

/** @deprecated Internal, with no replacement. */
export function shareFragment(shared: today.Shared): string {
  return today.shareFragment(shared, today.MAX_LARGE_LINK_BYTES);
}
