/** Tells the workbench that another page has stored files for it. */
export const DROPPED_FRAGMENT = "#dropped=1";
/** The name of the browser database that holds those files. */
export const DROPPED_DATABASE = "kwire-dropped";

/** Returns the fragment of a share link, if a text is one. */
export function shareFragmentIn(text: string): string | undefined {
  return /^\s*[^\s#]*(#m=\S*)\s*$/.exec(text)?.[1];
}
