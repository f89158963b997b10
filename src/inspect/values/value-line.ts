/** A line of a tree of values. */
export interface ValueLine<Target> {
  /** What the line stands for. */
  target: Target;
  name?: string | undefined;
  text: string;
  /** Follows the text, in a softer colour. */
  remark?: string | undefined;
  /** Replaces the text while the line is closed. */
  closedText?: (() => string) | undefined;
  isWrong?: boolean | undefined;
  /** Further steps of indentation. */
  indent?: number | undefined;
  /** Makes the lines inside it. */
  parts?: (() => ValueLine<Target>[]) | undefined;
  isClosedAtFirst?: boolean | undefined;
  /** Whether to select it, or a line inside it. */
  leadsToSelected?: boolean | undefined;
}
