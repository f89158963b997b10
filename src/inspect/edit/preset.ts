/** Ways to fill a message. */
export const PRESETS = ["smallest", "defaults", "realistic", "everything"] as const;

/** `smallest`, `defaults`, `realistic` or `everything`. */
export type Preset = (typeof PRESETS)[number];
