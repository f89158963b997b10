import type { Catalog, NamedValues } from "../../core/catalog/index.ts";

type ValueSet = Pick<NamedValues, "name"> & { values: readonly { value: string; name: string }[] };

/**
 * Writes the names of the values that the layouts mention, as two Lua tables. Wireshark calls all other values of an
 * enumeration unknown, so numbers with only a few special values are kept apart.
 */
export function valuesText(catalog: Catalog, layouts: string): string {
  const mentioned = new Set(Array.from(layouts.matchAll(/ =(\w+)/g), ([, name]) => name));
  const sets: ValueSet[] = [
    { name: "ErrorCode", values: catalog.errors.map(({ code, name }) => ({ value: String(code), name })) },
    { name: "ApiKey", values: catalog.apis.map(({ apiKey, name }) => ({ value: String(apiKey), name })) },
    ...catalog.enumerations,
  ].filter(({ name }) => mentioned.has(name));
  const isEnumeration = ({ values }: ValueSet): boolean => values.filter(({ value }) => Number(value) >= 0).length > 1;
  return [
    tableText("ENUMERATIONS", sets.filter(isEnumeration)),
    tableText(
      "SPECIAL_VALUES",
      sets.filter((set) => !isEnumeration(set)),
    ),
  ].join("\n");
}

function tableText(table: string, sets: readonly ValueSet[]): string {
  const lines = sets.map(({ name, values }) => {
    const names = values.map(({ value, name }) => `[${value}] = "${name}"`);
    return `  ${name} = {\n${wrapped(names)}  },\n`;
  });
  return `local ${table} = {\n${lines.join("")}}\n`;
}

function wrapped(items: readonly string[]): string {
  const lines = [""];
  for (const item of items) {
    if (lines.at(-1)!.length + item.length > 110) lines.push("");
    lines[lines.length - 1] += `${lines.at(-1) === "" ? "    " : " "}${item},`;
  }
  return lines.map((line) => `${line}\n`).join("");
}
