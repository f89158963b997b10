import { defaultCatalog } from "../../../core/catalog/index.ts";
import type { SchemaKey } from "../../../core/payload/index.ts";
import type { Registry } from "../../../live/registry/index.ts";
import {
  type DissectedMessage,
  type Exchange,
  MessageDecoder,
  type TopicNames,
} from "../../../traffic/dissect/index.ts";
import type { CaptureOutput } from "../capture/capture-output.ts";
import { newSchemaIdsIn } from "./new-schema-ids.ts";

/** Holds exchanges back until the registry has given their schemas. Asking it in place would make the traffic wait. */
export class WaitingRows implements CaptureOutput {
  /** The size of the exchanges that wait. */
  heldBytes = 0;
  readonly #output: CaptureOutput;
  readonly #names: TopicNames;
  readonly #registry: Registry;
  readonly #decoder = new MessageDecoder(defaultCatalog());
  readonly #waiting: { exchange: Exchange; ids: SchemaKey[] }[] = [];
  #drained: Promise<void> = Promise.resolve();

  constructor(output: CaptureOutput, names: TopicNames, registry: Registry) {
    this.#output = output;
    this.#names = names;
    this.#registry = registry;
  }

  add(exchange: Exchange): void {
    const ids = newSchemaIdsIn(exchange, this.#names, this.#registry);
    if (ids.length === 0 && this.#waiting.length === 0) return this.#output.add(exchange);
    const { sent, received } = exchange;
    const copy = { ...exchange, sent: this.#copyOf(sent), received: received && this.#copyOf(received) };
    this.heldBytes += sizeOf(exchange);
    if (this.#waiting.push({ exchange: copy, ids }) === 1) this.#drained = this.#drain();
  }

  flush(): void {
    this.#output.flush?.();
  }

  async end(): Promise<void> {
    await this.#drained;
    await this.#output.end([]);
  }

  async #drain(): Promise<void> {
    for (; this.#waiting.length > 0; this.#waiting.shift()) {
      const { exchange, ids } = this.#waiting[0]!;
      for (const id of ids) await this.#registry.load(id);
      this.#output.add(exchange);
      this.heldBytes -= sizeOf(exchange);
    }
    this.flush();
  }

  #copyOf(message: DissectedMessage): DissectedMessage {
    const frame = { ...message.frame!, bytes: message.frame!.bytes.slice() };
    return { ...this.#decoder.decode(frame), frame };
  }
}

/** The objects of an exchange take memory too. */
function sizeOf({ requestBytes, responseBytes }: Exchange): number {
  return requestBytes + (responseBytes ?? 0) + 2000;
}
