/** The content of a docstring. The texts are Markdown. */
export interface Docstring {
  /** All before the first tag. */
  text: string;
  params: readonly { name: string; text: string }[];
  returns: string | undefined;
  throws: readonly string[];
  source: string | undefined;
}

/**
 * Reads a docstring.
 * @param comment all between the slash at its start and that at its end: `** Reads. *`
 */
export function parseDocstring(comment: string): Docstring {
  const lines = comment
    .replace(/^\*+|\*+$/g, "")
    .replace(/\s@module\s*$/, "")
    .split("\n")
    .map((line) => line.replace(/^\s*\* ?/, "").trimEnd());
  const [text = "", ...tags] = lines.join("\n").split(/^[ \t]*(?=@\w)/m);
  const contents = (tag: string): string[] =>
    tags.filter((part) => new RegExp(`^@${tag}\\b`).test(part)).map((part) => part.slice(tag.length + 1).trim());
  const params = contents("param").map((param) => {
    const [, name, said] = /^([\w.]+)\s*(?:-\s*)?(.*)$/s.exec(param)!;
    return { name: name!, text: said! };
  });
  const [returns] = contents("returns");
  const [source] = contents("source");
  return {
    text: text.trim(),
    params,
    returns,
    throws: contents("throws"),
    source,
  };
}
