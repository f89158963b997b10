import type { Api, Catalog } from "../../core/catalog/index.ts";

/** Finds the longest name of an API inside another name, such as a stack frame. Only whole words count. */
export function findInnerApi(catalog: Catalog, text: string): Api | undefined {
  const words = separateWords(text);
  const apis = catalog.apis.filter(({ name }) => words.includes(separateWords(name)));
  const [longest] = apis.sort((a, b) => b.name.length - a.name.length);
  // `Fetch:-1` is the name itself, with a wrong version.
  const hasOtherWords = longest && /[a-z]{2}/.test(words.replace(separateWords(longest.name), ""));
  return hasOtherWords ? longest : undefined;
}

/** Puts a space before and after each word: `rd_kafka_OffsetFetch` is ` rd kafka offset fetch `. */
function separateWords(name: string): string {
  const words = name.split(/[^A-Za-z]+|(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/);
  return ` ${words.join(" ").toLowerCase()} `;
}
