import { bodiesOf, type Exchange } from "../dissect/index.ts";

/** Limits memory. */
const MAX_ADDRESSES = 10_000;

/** The addresses of the Kafka traffic that could be read. */
export class KnownAddresses {
  /** The addresses that got a request, with their ports. */
  readonly brokers: Set<string> = new Set();
  /** The IP addresses that sent a request. */
  readonly hosts: Set<string> = new Set();
  readonly #advertised = new Set<string>();

  add(exchange: Exchange): void {
    addBounded(this.brokers, exchange.broker);
    addBounded(this.hosts, exchange.connection.client.address);
    if (exchange.apiName !== "Metadata") return;
    for (const broker of bodiesOf(exchange, "Metadata").response?.brokers ?? [])
      addBounded(this.#advertised, addressOf(broker));
  }

  /** Whether an address got a request, or is in Metadata. */
  isBroker(address: string): boolean {
    return this.brokers.has(address) || this.#advertised.has(address);
  }

  /** Like `isBroker`, but a host name in Metadata also stands for each address with its port. */
  mayBeBroker(address: string): boolean {
    return this.isBroker(address) || this.#advertised.values().some((advertised) => mayBe(advertised, address));
  }
}

/** Writes an advertised host and port like the addresses of a capture. */
export function addressOf({ host, port }: { host: string; port: number }): string {
  return `${host.includes(":") ? `[${host}]` : host}:${port}`;
}

/** Whether an advertised address can be one in the capture. A capture has no host names, so a name can be any address with its port. */
export function mayBe(advertised: string, address: string): boolean {
  if (/^(?:[\d.]+|\[.*\]):\d+$/.test(advertised)) return advertised === address;
  if (advertised.startsWith("localhost:") && !/^(?:127\.|\[::1\])/.test(address)) return false;
  return address.endsWith(advertised.slice(advertised.lastIndexOf(":")));
}

function addBounded(addresses: Set<string>, address: string): void {
  if (addresses.size < MAX_ADDRESSES) addresses.add(address);
}
