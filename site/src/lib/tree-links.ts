import type { Node } from "../../../src/core/trace/index.ts";
import type { TreeOptions } from "../message/tree.ts";
import { findContentPage } from "./formats.ts";
import { findRecordFormat } from "./record-formats.ts";
import { typeSlug } from "./type-slug.ts";
import { valuesPage } from "./values-page.ts";

/** Where the names and types of a tree lead, on a page two folders below the site's root. */
export const TREE_LINKS: Pick<TreeOptions, "linkOf" | "typeLinkOf"> = {
  linkOf(node: Node): string | undefined {
    const page = valuesPage(node) ?? findContentPage(node) ?? findRecordFormat(node);
    return page === undefined ? undefined : `../../${page}`;
  },
  typeLinkOf(node: Node): string | undefined {
    const slug = typeSlug(node);
    return slug === undefined ? undefined : `../../types/${slug}/`;
  },
};
