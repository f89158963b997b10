import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../../../lib/library/module.ts";
import { listFolderEntries } from "../../../lib/list-folder.ts";

const FOLDER = join(ROOT, "examples/losses");

/** Lists the programs that show a library's bug on real Kafka. */
export function getStaticPaths(): { params: { file: string } }[] {
  return listFolderEntries(FOLDER).map(({ name }) => ({ params: { file: name } }));
}

/** One of those programs. */
export function GET({ params }: { params: { file: string } }): Response {
  return new Response(readFileSync(join(FOLDER, params.file), "utf8"));
}
