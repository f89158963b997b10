import { basename, dirname, extname, join } from "node:path";
import { KwireError } from "../../../../core/error/index.ts";
import { listFolder } from "../../../folders/index.ts";
import { readSmallFile } from "../../small-files.ts";
import type { Property } from "../properties.ts";
import { parseDocuments, squashName } from "./documents.ts";
import { createExpander } from "./placeholders.ts";

/** A file that kwire applies together with the others of its folder. The group is its profile. */
export const APPLICATION_FILE: RegExp = /^application(?:-([\w.-]+))?\.(?:ya?ml|properties)$/;
const PROFILE = /[\w.-]+/g;
/** As in `%prod.kafka.bootstrap.servers`. */
const PROFILE_PREFIX = /^%([\w,-]+)\./;
const EXTENSIONS = [".yaml", ".yml", ".properties"];
const MAX_PROFILES = 64;

/**
 * Returns the settings of Spring's active profiles, also from the files next to this one. Later settings win.
 * The `undecided` ones depend on where the application runs.
 * @throws KwireError `usage` if the user has to choose
 */
export function applyProfiles(
  documents: Property[][],
  path: string,
  chosen: string | undefined,
): { properties: Property[]; profiles: string[]; isProfileChosen: boolean; undecided: Property[] } {
  const [isSpringName, fileProfile] = APPLICATION_FILE.exec(basename(path)) ?? [];
  const siblings = isSpringName ? listFolder(dirname(path)).filter((name) => APPLICATION_FILE.test(name)) : [];
  siblings.sort((a, b) => EXTENSIONS.indexOf(extname(a)) - EXTENSIONS.indexOf(extname(b)));
  const readProfile = (profile: string | undefined): Property[][] =>
    siblings
      .filter((name) => APPLICATION_FILE.exec(name)![1] === profile)
      .map((name) => join(dirname(path), name))
      .flatMap((sibling) =>
        basename(sibling) === basename(path) ? documents : parseDocuments(readSmallFile(sibling), sibling),
      );
  const base = isSpringName ? readProfile(undefined) : documents;
  const common = base.filter((document) => !findCondition(document)).flat();
  const expand = createExpander(common, "spring");
  const list = (key: string, document = common): string[] | undefined => {
    const property = findProperty(document, `spring.profiles.${key}`);
    const expanded = property && expand(property);
    return expanded?.failures?.length ? undefined : (expanded?.value.match(PROFILE) ?? undefined);
  };
  const keyProfiles = chosen ? common.flatMap(listKeyProfiles) : [];
  const offered = new Set([
    ...base.flatMap((document) => findCondition(document)?.match(PROFILE) ?? []),
    ...siblings.flatMap((name) => APPLICATION_FILE.exec(name)![1] ?? []),
    // Quarkus always has these three.
    ...(keyProfiles.length > 0 ? [...keyProfiles, "prod", "dev", "test"] : []),
    "default",
  ]);
  const given = (chosen ?? fileProfile ?? process.env.SPRING_PROFILES_ACTIVE)?.match(PROFILE);
  const named = given ?? list("active") ?? list("default");
  const isUnknown = chosen && given?.some((profile) => !offered.has(profile) && !list(`group.${profile}`));
  if (isUnknown || (!named && offered.size > 1))
    throw new KwireError(`expected one of the profiles ${[...offered].slice(0, MAX_PROFILES).join(", ")}`, {
      code: "usage",
      location: path,
      hint: isUnknown
        ? "The file has no such profile. Correct the name after --profile."
        : "Which one does the application use? Add --profile NAME.",
    });
  const active = new Set<string>();
  const activate = (profile: string): void => {
    if (active.has(profile)) return;
    active.add(profile);
    if (active.size > MAX_PROFILES)
      throw new KwireError(`expected at most ${MAX_PROFILES} active profiles`, { code: "file", location: path });
    list(`group.${profile}`)?.forEach(activate);
  };
  // Unlike other lists, those of `include` add up.
  const included = common.toReversed().flatMap((property) => list("include", [property]) ?? []);
  [...included, ...(given ?? list("active") ?? [])].forEach(activate);
  if (active.size === 0) (named ?? ["default"]).forEach(activate);
  const applying = [...base, ...[...active].flatMap(readProfile)].filter((document) => {
    const condition = findCondition(document);
    return !condition || isMet(condition, active);
  });
  const needsPlatform = (document: Property[]): boolean =>
    findProperty(document, "spring.config.activate.on-cloud-platform") !== undefined;
  const properties = applying
    .filter((document) => !needsPlatform(document))
    .flatMap((document) => (chosen ? applyKeyProfiles(document, active) : document));
  return {
    properties,
    profiles: offered.size > 1 ? [...active] : [],
    isProfileChosen: Boolean(given) && offered.size > 1,
    undecided: applying.filter(needsPlatform).flat(),
  };
}

/**
 * Lists the settings that lose to another file in Spring's order, but could win in another framework.
 * Spring and Quarkus agree that a profile's file wins over the common keys of a base file with the same extension.
 */
export function listContested(properties: readonly Property[]): Property[] {
  const winners = new Map(properties.map((property) => [property.key, property]));
  return properties.filter(({ key, name = key, value, path = "" }) => {
    const winner = winners.get(key)!;
    const isCommon = name === key && basename(path) === `application${extname(winner.path ?? "")}`;
    return winner.path !== path && winner.value !== value && !isCommon;
  });
}

/** Lists the profiles in the prefix of a key of Quarkus. */
export function listKeyProfiles({ key }: Pick<Property, "key">): string[] {
  return PROFILE_PREFIX.exec(key)?.[1]?.split(",") ?? [];
}

/** Puts the keys of the active profiles last, without their prefix. A key for one profile wins over a shared one. */
function applyKeyProfiles(document: Property[], active: ReadonlySet<string>): Property[] {
  const sorted = document.toSorted((a, b) => listKeyProfiles(b).length - listKeyProfiles(a).length);
  const applied = [...active]
    .flatMap((profile) => sorted.filter((property) => listKeyProfiles(property).includes(profile)))
    .map((property) => ({ ...property, key: property.key.replace(PROFILE_PREFIX, ""), name: property.key }));
  const all = [...document.filter(({ key }) => !PROFILE_PREFIX.test(key)), ...applied];
  return [...new Map(all.map((property) => [property.key, property])).values()];
}

/** Finds the last setting with any spelling of a name. */
export function findProperty(properties: readonly Property[], name: string): Property | undefined {
  const wanted = squashName(name);
  return properties.findLast(({ key }) => squashName(key) === wanted);
}

function findCondition(document: readonly Property[]): string | undefined {
  return (findProperty(document, "spring.config.activate.on-profile") ?? findProperty(document, "spring.profiles"))
    ?.value;
}

/** Evaluates an expression such as `prod & !(eu | us)`. */
function isMet(condition: string, active: ReadonlySet<string>): boolean {
  const evaluate = (flat: string): boolean =>
    flat.split(/[|,]/).some((terms) => terms.split("&").every((term) => term === "true" || term === "!false"));
  let text = condition.replace(PROFILE, (profile) => String(active.has(profile))).replaceAll(" ", "");
  for (let depth = 0; depth < MAX_PROFILES && text.includes("("); depth++)
    text = text.replace(/\(([^()]*)\)/g, (_, inner) => String(evaluate(inner)));
  return evaluate(text);
}
