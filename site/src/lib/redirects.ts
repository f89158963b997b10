/** Pages of the library's reference that are gone, by the page that replaces them. */
const MOVED: Readonly<Record<string, readonly string[]>> = {
  "kafka-wire/": ["kwire", "error", "trace", "protocol", "recognize", "render", "input"],
  "schema/": ["layout", "codec", "files"],
  "records/": ["compression"],
  "": ["edit", "generate", "words"],
};

/** Pages that only lead to another one, by path. They work on any static host. */
export const redirects: readonly { folder: string; html: string }[] = Object.entries(MOVED).flatMap(([to, slugs]) =>
  slugs.map((slug) => ({
    folder: `library/${slug}/`,
    html: `<!doctype html><html lang="en"><meta charset="utf-8"><meta http-equiv="refresh" content="0; url=../${to}">
<meta name="robots" content="noindex"><title>Moved – kwire</title><a href="../${to}">This page has moved.</a></html>\n`,
  })),
);
