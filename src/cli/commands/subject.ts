import type { Api, Catalog, Direction } from "../../core/catalog/index.ts";
import { frameSpecimen, messageSpecimen, type Specimen } from "../../core/protocol/index.ts";
import type { MessageSchema } from "../../core/schema/index.ts";

/** Options that choose between an API's request and response; both by default. */
export interface DirectionOptions {
  request?: boolean;
  response?: boolean;
}

/** The API or message that an argument NAME selects. */
export interface NamedSubject {
  name: string;
  catalog: Catalog;
  /** The API itself, or the message's API. */
  api: Api | undefined;
  /** The message, if the name was that of a message. */
  message: MessageSchema | undefined;
  /** The selected messages of the API. */
  directions: readonly Direction[];
}

/**
 * Looks up an API by name or key, or a message. A message's name means only that message, unless the options say otherwise.
 * @throws KwireError that lists similar names if there is no such API or message
 */
export function findSubject(catalog: Catalog, name: string, options: DirectionOptions): NamedSubject {
  const named = catalog.findApi(name);
  const message = named ? undefined : catalog.findMessage(name);
  // Neither an API nor a message: the catalogue says what is close.
  const api = named ?? (message ? catalog.apiOf(message) : catalog.api(name));
  const isMeant = (direction: Direction): boolean => !message || message.name === api?.[direction].name;
  const directions: Direction[] = [];
  if (options.request ?? (!options.response && isMeant("request"))) directions.push("request");
  if (options.response ?? (!options.request && isMeant("response"))) directions.push("response");
  return { name: api?.name ?? message!.name, catalog, api, message, directions: api ? directions : [] };
}

/** Returns the names of the messages that a subject is about. */
export function messageNames({ api, message, directions }: NamedSubject): string[] {
  return api ? directions.map((direction) => api[direction].name) : [message!.name];
}

/**
 * Their samples at a version.
 * @throws KwireError `unknown-version`
 */
export function specimensOf({ catalog, api, message, directions }: NamedSubject, version: number): Specimen[] {
  if (!api) return [messageSpecimen(catalog, message!.name, version)];
  return directions.map((direction) => frameSpecimen(catalog, api, direction, version));
}
