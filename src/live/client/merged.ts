/** Lays settings over others. A setting that is undefined replaces nothing. */
export function merged<Settings extends object>(
  base: Settings | undefined,
  over: Settings | undefined,
): Settings | undefined {
  if (!base || !over) return over ?? base;
  return { ...base, ...Object.fromEntries(Object.entries(over).filter(([, value]) => value !== undefined)) };
}
