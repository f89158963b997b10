/** The first suite with each behaviour. Older suites keep their requests and results, so that a green run stays green. */
export const FIRST_SUITES = {
  /** Invalid requests run last even in a behaviour, after a clean-up. A wrong field doesn't end a series. */
  stages: 3,
  /** The table of what imitated clients can do. */
  uses: 4,
  /** A harmless difference is a note. */
  notes: 4,
  /** Fetch waits, as a real client's does. */
  waitingFetch: 4,
  /** A missing API only hides the checks that need it. */
  optionalApis: 4,
  /** Each listener may give out its own addresses. */
  listeners: 4,
  /** One fault hides no other: a run tries other versions and ways, wherever a client would go on. */
  detours: 5,
  /** A response can have several failures, and spare bytes don't hide its values. Silences shorten the waits. */
  tolerantReading: 5,
  /** Each use prepares itself, stops if it can't finish, and can be a cause without a failed check. */
  independentUses: 5,
  /** Reasons say `--allow-changes` instead of `--write`. */
  allowChangesFlag: 5,
  /** The table has rows for what applications do. */
  applicationUses: 6,
  /** The recorded outcomes of the real libraries decide what a null, empty or negative value does to a use. */
  recordedOutcomes: 6,
  /** The use `write` has each library's default compression. */
  defaultCompression: 7,
  /** kwire asks for the broker's settings if they may explain a failure. */
  settingEffects: 8,
  /** kwire plays the table again after the restarts. */
  usesAfterRestart: 9,
  /** After a missing response, kwire checks whether the broker hangs. A hang ends the run. */
  hangs: 9,
} as const;

/** Whether a suite has a behaviour. */
export function suiteHas(suite: number, behaviour: keyof typeof FIRST_SUITES): boolean {
  return suite >= FIRST_SUITES[behaviour];
}
