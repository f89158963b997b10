import { readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, parse } from "node:path";
import type { Terminal } from "../../io/terminal.ts";
import { usage } from "../arguments.ts";

/** The packages' names, where they differ from their files. */
const ALIASES: ReadonlyMap<string, string> = new Map([
  ["confluent-kafka", "librdkafka"],
  ["@platformatic/kafka", "platformatic"],
]);

/** Prints a shipped adapter, or the names of all. */
export function printAdapter(terminal: Terminal, kind: "client" | "codec", library: string | true): Promise<void> {
  const folder = join(dirname(createRequire(import.meta.url).resolve("kafka-wire/package.json")), "adapters", kind);
  const files = new Map(
    readdirSync(folder)
      .sort()
      .map((file) => [parse(file).name, file]),
  );
  if (library === true) return terminal.write(`${[...files.keys()].join("\n")}\n`);
  const file = files.get(ALIASES.get(library) ?? library.toLowerCase());
  if (file) return terminal.write(readFileSync(join(folder, file)));
  throw usage(
    "conformance",
    `--print-adapter: expected one of ${[...files.keys()].join(", ")}, got ${JSON.stringify(library)}`,
  );
}
