type Opinions = typeof import("./opinions.ts");

let opinions: Opinions | undefined;

/** Loads the code that shows the recognizer's answers. Returns whether that worked. */
export async function loadOpinions(): Promise<boolean> {
  opinions ??= await import("./opinions.ts").catch(() => undefined);
  return opinions !== undefined;
}

/** Returns that code. The bench passes on no opinion before it has loaded. */
export function loadedOpinions(): Opinions {
  return opinions!;
}
