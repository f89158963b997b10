import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { RolldownOutput } from "rolldown";
import { listFolder } from "../../src/live/folders/index.ts";

const PACKAGE_FOLDER = /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/;

/** Returns the licenses of all packages in a bundle, as one text. */
export function collectLicenses(output: RolldownOutput["output"]): string {
  const modules = output.flatMap((file) => (file.type === "chunk" ? file.moduleIds : []));
  const folders = new Set(modules.flatMap((id) => PACKAGE_FOLDER.exec(id.replaceAll("\\", "/"))?.[0] ?? []));
  return [...folders].sort().map(readLicense).join("\n\n");
}

function readLicense(folder: string): string {
  const { name, license, repository } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  const file = listFolder(folder).find((file) => /^licen[cs]e/i.test(file));
  if (file !== undefined) return `${name}\n\n${readFileSync(join(folder, file), "utf8").trim()}\n`;
  return `${name}\n\nLicense: ${license}. The package has no file for it: see ${repository.url}\n`;
}
