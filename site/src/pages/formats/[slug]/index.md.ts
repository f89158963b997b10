import { formats, renderFormatMarkdown } from "../../../lib/formats.ts";
import type { ShownFormat } from "../../../lib/shown-format.ts";

/** One file for each format. */
export function getStaticPaths(): { params: { slug: string }; props: { page: ShownFormat } }[] {
  return formats.map((page) => ({ params: { slug: page.slug }, props: { page } }));
}

/** The page of a format as Markdown. */
export function GET({ props }: { props: { page: ShownFormat } }): Response {
  return new Response(renderFormatMarkdown(props.page));
}
