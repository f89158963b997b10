import { highest, type Some, sumOf } from "../../core/collections/index.ts";
import { amount, amountOf, capital, counted, duration, listed, named, quoted, times } from "../../core/text/index.ts";
import { formatTime, mayBe } from "../../traffic/analysis/index.ts";
import { CLOSED, type ClientFailure, type Ledger, type SeenClient } from "../ledger/index.ts";

/** Goes with `moveOffset`. Only a consumer's log shows which record fails, so kwire never fills in the offset of a skip. */
export const SKIP_ADVICE =
  "To skip a record, find its offset in the consumer's log. Stop the group, and run this command with the next offset as OFFSET. That also drops the earlier records that aren't committed, so save them all first. Don't skip a tombstone or a record with a new schema: change the consumer.";

/** Client `worker-3`, in the middle of a sentence. */
export function theClient({ name, host }: SeenClient): string {
  return name === host ? `the client at ${host}` : named("client", name);
}

/** Clients `a` and `b`, in the middle of a sentence. */
export function theClients(clients: readonly SeenClient[]): string {
  const names = new Set(clients.map(({ name }) => name));
  return names.size === 1 ? theClient(clients[0]!) : named("client", [...names]);
}

/** Client `worker-3` (192.0.2.7), at the start of a sentence. */
export function who(client: SeenClient): string {
  return capital(theClient(client)) + (client.name === client.host ? "" : ` (${client.host})`);
}

/** A group, or else the client, in the middle of a sentence. */
export function theReader(group: string | undefined, client: SeenClient): string {
  return group === undefined ? theClient(client) : named("group", group);
}

/** `broker 2 (192.0.2.1:9092)`, or only with its address if Metadata doesn't tell its ID. */
export function theBroker(address: string, { cluster }: Ledger): string {
  const ids = [...cluster.nodes].filter(([, advertised]) => mayBe(advertised, address));
  return ids.length === 1 && cluster.nodes.size > 1 ? `broker ${ids[0]![0]} (${address})` : `broker ${address}`;
}

/** `offset 7`, or `offsets 7 to 9`. `end` is the offset after the last one. */
export function offsets(start: number, end: number): string {
  return end - start <= 1 ? `offset ${amount(start)}` : `offsets ${amount(start)} to ${amount(end - 1)}`;
}

/** `14:05:30 UTC`. */
export function clock(seconds: number): string {
  return `${formatTime(seconds * 1000).slice(11, 19)} UTC`;
}

/** Says who got an error, how often and for how long. */
export function failureText(failures: Readonly<Some<ClientFailure>>): string {
  const worst = highest(failures, ({ responses }) => responses.count);
  const { client, name, api, responses } = worst;
  const span = responses.seconds >= 1 ? ` in ${duration(responses.seconds)}` : "";
  const same = failures.filter((other) => other.client === client && other.name === name && other.api === api);
  // Errors are counted for each place, and one response can have several.
  const places = [...new Set(same.flatMap((one) => placeText(one) ?? []))];
  const others = new Set(failures.map((failure) => failure.client)).size - 1;
  const event =
    name === CLOSED
      ? `The broker closed the connection after ${api} from ${theClient(client)}`
      : `${who(client)} got ${name} from ${api}`;
  const sentences = [`${event} ${times(responses.count)}${span}.`];
  if (places.length > 1)
    sentences.push(
      `In all, ${listed(places)} had ${amountOf(
        sumOf(same, (one) => one.responses.count),
        "error",
      )}.`,
    );
  if (others > 0) sentences.push(`${counted(others, "more client")} got an error too.`);
  return sentences.join(" ");
}

/** Puts a sentence from the traffic in double quotes. Its backticks are replaced, because they would mark code. */
export function cited(sentence: string): string {
  return JSON.stringify(sentence).replaceAll("`", "'");
}

/** Quotes the broker's own words for an error. */
export function messageText(failures: readonly ClientFailure[]): string | undefined {
  const message = failures.find((failure) => failure.message)?.message;
  return message && `The broker says: ${cited(message)}`;
}

function placeText({ topic, partition, group }: ClientFailure): string | undefined {
  const place = topic === undefined ? group : partition === undefined ? topic : `${topic}-${partition}`;
  return place === undefined ? undefined : quoted(place);
}
