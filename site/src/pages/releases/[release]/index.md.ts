import { type ReleasePage, releasePages, renderReleaseMarkdown } from "../../../lib/release-pages.ts";

/** One file for each release. */
export function getStaticPaths(): { params: { release: string }; props: { page: ReleasePage } }[] {
  return releasePages.map((page) => ({ params: { release: page.release }, props: { page } }));
}

/** The page of a release as Markdown. */
export function GET({ props }: { props: { page: ReleasePage } }): Response {
  return new Response(renderReleaseMarkdown(props.page));
}
