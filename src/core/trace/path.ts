/** Appends a key to a path: `topics` + `[0]` + `name` → `topics[0].name`. */
export function joinPath(path: string, key: string | undefined): string {
  if (key === undefined) return path;
  return path === "" || key.startsWith("[") ? path + key : `${path}.${key}`;
}
