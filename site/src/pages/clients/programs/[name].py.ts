import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { ROOT } from "../../../lib/library/module.ts";

const FOLDER = join(ROOT, "examples/losses");

/** Lists the programs that show a library's bug on real Kafka. */
export function getStaticPaths(): { params: { name: string } }[] {
  const files = readdirSync(FOLDER).filter((file) => file.endsWith(".py"));
  return files.map((file) => ({ params: { name: basename(file, ".py") } }));
}

/** One of those programs. */
export function GET({ params }: { params: { name: string } }): Response {
  return new Response(readFileSync(join(FOLDER, `${params.name}.py`), "utf8"));
}
