import type { Node } from "../../../src/core/trace/index.ts";
import { type FormatPage, type FormatSection, traceSample } from "../../../src/inspect/formats/index.ts";
import type { Region } from "../../../src/inspect/render/index.ts";

/** The page of a format, with the trees of its samples. */
export interface ShownFormat extends Omit<FormatPage, "sections"> {
  sections: readonly ShownSection[];
}

export interface ShownSection extends Omit<FormatSection, "sample"> {
  sample?: ShownSample | undefined;
}

export interface ShownSample {
  bytes: Uint8Array;
  root: Node;
  /** Where the bytes are from, or what they are: `written by librdkafka 2.16.1`. */
  origin: string;
  /** The colour of its bytes. */
  region: Region;
  /** The part of the workbench's address that opens these bytes. Empty if it can't read them. */
  share: string;
}

/** Reads the samples of a format. */
export function showFormat(page: FormatPage): ShownFormat {
  const showSection = ({ sample, ...section }: FormatSection): ShownSection => ({
    ...section,
    sample: sample && {
      ...traceSample(sample),
      origin: `written by ${sample.writer}`,
      // As on the page of an API, the colour says whether a client or the broker wrote the bytes.
      region: sample.writer.startsWith("Kafka") ? "response" : "request",
      share: "",
    },
  });
  return { ...page, sections: page.sections.map(showSection) };
}
