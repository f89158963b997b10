import { MemoryPool } from "../../core/conversation/index.ts";
import { CaptureReader, type ConnectionInfo, ProxyReader } from "../capture/index.ts";
import { ByteCounts } from "./byte-counts.ts";
import { ClientFinder } from "./client-finder.ts";
import { type DissectOptions, Dissector } from "./dissector.ts";

/** A capture that is being read: push the bytes of its files into `capture`. */
export interface Dissection {
  capture: CaptureReader;
  counts: ByteCounts;
  dissector: Dissector;
}

/** Connects the layers from the bytes of capture files to events. */
export function dissectCapture(options: DissectOptions): Dissection {
  const sharing = { dissector: new Dissector(options), pool: new MemoryPool(), counts: new ByteCounts() };
  const open = (info: ConnectionInfo): ClientFinder => new ClientFinder(sharing, info);
  const capture = new CaptureReader((info) => (info.hasStart ? new ProxyReader(info, open) : open(info)));
  return { capture, counts: sharing.counts, dissector: sharing.dissector };
}
