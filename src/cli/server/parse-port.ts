import { InvalidArgumentError } from "commander";

/** The port of the site, if it is free. */
export const DEFAULT_PORT = 4321;

/** Reads the value of a flag for a port. */
export function parsePort(text: string): number {
  if (!/^\d{1,5}$/.test(text) || Number(text) > 65535)
    throw new InvalidArgumentError("expected a port from 0 to 65535");
  return Number(text);
}
