/// <reference types="vite/client" />
const SOURCES = import.meta.glob<string>("../../../../../examples/losses/*.py", {
  query: "?raw",
  import: "default",
  eager: true,
});

/** Lists the programs that show a library's bug on real Kafka. */
export function getStaticPaths(): { params: { file: string }; props: { source: string } }[] {
  return Object.entries(SOURCES).map(([path, source]) => ({
    params: { file: path.split("/").at(-1)! },
    props: { source },
  }));
}

/** One of those programs. */
export function GET({ props }: { props: { source: string } }): Response {
  return new Response(props.source);
}
