import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import { METADATA_TOPIC, readRecords } from "../../../../src/core/protocol/index.ts";
import { type Doc, hideSecrets, hideUnknownVersion } from "../../../../src/inspect/edit/index.ts";
import { carriesMetadata } from "../../../../src/traffic/dissect/index.ts";
import { RecordDecoder } from "../../../../src/traffic/log/index.ts";
import type { Entry, EntryMessage } from "./listing.ts";

/** A segment's first records show its topic, unless they are damaged or tiny. */
const MAX_SAMPLED_BATCHES = 100;

/** Hides the secrets in the messages of a file. It only does so for the rows that the reader opens. */
export class FileSecrets {
  /** The numbers of the exchanges that fetch the metadata log. */
  readonly #metadataFetches = new Set<number>();
  /** The API of each exchange whose version kwire doesn't know. */
  readonly #newerApis = new Map<number, string>();
  readonly #segment = new RecordDecoder(defaultCatalog(), undefined);

  /** Takes each entry while the file is listed. */
  add({ number, row }: Entry, messages: readonly EntryMessage[]): void {
    const [message] = messages;
    if (row?.apiName && messages.some(({ subject }) => !subject)) this.#newerApis.set(number, row.apiName);
    if (row && carriesMetadata(row)) this.#metadataFetches.add(number);
    if (!row && this.#segment.topic === undefined && number <= MAX_SAMPLED_BATCHES) decodeAll(message!, this.#segment);
  }

  hide(number: number, messages: readonly EntryMessage[], showSecrets: boolean): EntryMessage[] {
    const docs = messages.map(({ subject, bytes }): Doc | undefined => subject && { subject, bytes, locks: [] });
    return messages.map((message, i) => {
      const doc = docs[i];
      const origin = { request: i > 0 ? docs[0] : undefined, isMetadata: this.#isMetadata(number, message) };
      const api = this.#newerApis.get(number);
      const direction = message.label === "Request" ? "request" : "response";
      const blanked = doc
        ? hideSecrets(defaultCatalog(), doc, origin)
        : api && hideUnknownVersion(defaultCatalog(), api, direction, message.bytes);
      if (!blanked) return message;
      return showSecrets ? { ...message, secrets: "shown" } : { ...message, bytes: blanked, secrets: "hidden" };
    });
  }

  #isMetadata(number: number, message: EntryMessage): boolean {
    const { subject } = message;
    if (subject?.kind === "frame") return subject.direction === "response" && this.#metadataFetches.has(number);
    if (subject?.kind !== "records") return false;
    // As in `kwire log`, metadata with a secret is recognized in any topic.
    return (
      this.#segment.topic === METADATA_TOPIC ||
      decodeAll(message, new RecordDecoder(defaultCatalog(), undefined)).hasHidden
    );
  }
}

function decodeAll({ bytes }: EntryMessage, decoder: RecordDecoder): RecordDecoder {
  readRecords(defaultCatalog(), bytes, (record) => void decoder.decode(record));
  return decoder;
}
