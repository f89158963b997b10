import { type CaptureFile, CaptureFiles, type CaptureFilesOptions } from "../dissect/index.ts";
import type { Blindspot } from "./blindspot.ts";
import { type BlindspotOptions, Coverage } from "./coverage.ts";

/** Capture files that account for what can't be read. */
export class CoveredFiles extends CaptureFiles {
  readonly coverage: Coverage;

  constructor(files: readonly CaptureFile[], options: CaptureFilesOptions) {
    const coverage = new Coverage(options.needsNames);
    super(files, {
      ...options,
      onEvent(event) {
        coverage.add(event);
        options.onEvent(event);
      },
    });
    this.coverage = coverage;
  }

  /** Whether any file has had a packet so far. */
  get hasPackets(): boolean {
    return this.dissection.capture.counts.packets > 0;
  }

  /** Lists what couldn't be read so far, the faults first. */
  blindspots(options?: BlindspotOptions): Blindspot[] {
    return this.coverage.blindspots(this.dissection, options);
  }
}
