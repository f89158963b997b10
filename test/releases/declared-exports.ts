import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type Declaration, type ModuleExportName, parseSync } from "oxc-parser";
import type { Export } from "./release.ts";

/** Lists the exports of a built module, from the declaration file next to it. */
export function declaredExports(module: string): Record<string, Export> {
  const file = module.replace(/\.[jt]s$/, ".d.ts");
  // A name of the module itself hides the same name in `export *`.
  const starred: Record<string, Export> = {};
  const found: Record<string, Export> = {};
  for (const statement of parseSync(file, readFileSync(file, "utf8")).program.body) {
    if (statement.type !== "ExportAllDeclaration" && statement.type !== "ExportNamedDeclaration") continue;
    const source = statement.source ? declaredExports(join(dirname(file), statement.source.value)) : {};
    if (statement.type === "ExportAllDeclaration" && statement.exported)
      found[textOf(statement.exported)] = { isType: false, members: [] };
    else if (statement.type === "ExportAllDeclaration") Object.assign(starred, source);
    else if (statement.declaration) Object.assign(found, exportOf(statement.declaration));
    else
      for (const { local, exported, exportKind } of statement.specifiers) {
        const { isType = false, members = [] } = source[textOf(local)] ?? {};
        found[textOf(exported)] = { isType: isType || [exportKind, statement.exportKind].includes("type"), members };
      }
  }
  return { ...starred, ...found };
}

function textOf(name: ModuleExportName): string {
  return "name" in name ? name.name : name.value;
}

function exportOf(declaration: Declaration): Record<string, Export> {
  const { id } = declaration.type === "VariableDeclaration" ? declaration.declarations[0]! : declaration;
  const isType = declaration.type === "TSInterfaceDeclaration" || declaration.type === "TSTypeAliasDeclaration";
  return { [(id as { name: string }).name]: { isType, members: membersOf(declaration) } };
}

function membersOf(declaration: Declaration): string[] {
  if (declaration.type !== "TSInterfaceDeclaration" && declaration.type !== "ClassDeclaration") return [];
  if (declaration.typeParameters) return [];
  return declaration.body.body.flatMap((member) => {
    if (!("key" in member) || member.key.type !== "Identifier" || member.static || member.accessibility) return [];
    return member.key.name === "constructor" ? [] : [member.key.name];
  });
}
