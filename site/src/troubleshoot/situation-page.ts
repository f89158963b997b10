import { findSituation, type Situation, situationAreas } from "../../../src/troubleshoot/situations/index.ts";

/** A link from a situation's page. */
interface Link {
  href: string;
  text: string;
}

const PROGRAM_LABELS: Readonly<Record<string, string>> = {
  broker: "Broker",
  Streams: "Kafka Streams",
  Connect: "Kafka Connect",
  other: "Other programs",
  any: "Any program, also without Kafka",
};

/** Returns the messages of a situation by the program that prints them. */
export function messagesOf({ messages = {} }: Situation): { program: string; phrases: readonly string[] }[] {
  return Object.entries(messages).map(([name, phrases]) => ({ program: PROGRAM_LABELS[name] ?? name, phrases }));
}

/** Returns the links to the situations that lead to this one, or that are a special case of it. */
export function relatedTo({ follows = [], atBootstrap, atAdvertised }: Situation): { label: string; links: Link[] }[] {
  return [
    { label: "If the address is from the client's settings:", names: atBootstrap ? [atBootstrap] : [] },
    { label: "If a broker advertises the address:", names: atAdvertised ? [atAdvertised] : [] },
    { label: "It can be the result of another problem. Check your log for these first:", names: follows },
  ]
    .filter(({ names }) => names.length > 0)
    .map(({ label, names }) => ({ label, links: names.map(linkTo) }));
}

function linkTo(name: string): Link {
  const area = situationAreas().find(({ id }) => id === name);
  if (area) return { href: `../#${name}`, text: `Any problem under "${area.title}"` };
  return { href: `../${name}/`, text: findSituation(name)!.title };
}
