/** Maximum number of candidates. If there are more, an old one is dropped. */
const MAX_CANDIDATES = 16;

/** A position where a frame seems to begin. */
interface Candidate {
  start: number;
  end: number;
  /** Most frames begin a packet, and few other positions do. */
  beginsPacket: boolean;
}

/** Tells a search what its bytes look like. */
export interface Probe {
  /** Number of bytes that `endOf` looks at. */
  headSize: number;
  /** Position of the last packet. Negative if unknown. */
  packetStart: number;
  /** Returns the end of the frame that seems to begin at a position, or 0. */
  endOf(start: number, beginsPacket: boolean): number;
  /** Checks the body of a frame. */
  isPlausible(start: number, end: number): boolean;
}

/**
 * Looks for the next frame after other bytes. A frame counts if it is complete and plausible. It must also begin a
 * packet, or be followed by another frame or by nothing.
 */
export class FrameSearch {
  /** Frames that seem to begin, but aren't complete yet. */
  #candidates: Candidate[] = [];
  /** The first position that was never looked at. */
  #next: number;

  constructor(start: number) {
    this.#next = start;
  }

  /**
   * Returns how many of the first bytes belong to no frame, and whether a frame follows them. The caller removes these
   * bytes, and calls again when there are more.
   */
  advance(bytes: Uint8Array, probe: Probe): { skipped: number; found: boolean } {
    const { headSize, packetStart, endOf, isPlausible } = probe;
    const isFrame = ({ start, end, beginsPacket }: Candidate): boolean =>
      endOf(start, beginsPacket) === end &&
      (beginsPacket || end + headSize > bytes.length || endOf(end, false) !== 0) &&
      isPlausible(start, end);
    const complete = this.#candidates.filter(({ end }) => end <= bytes.length);
    const earlier = complete.find(isFrame);
    if (earlier) return { skipped: earlier.start, found: true };
    if (complete.length > 0) this.#candidates = this.#candidates.filter(({ end }) => end > bytes.length);
    let start = this.#next;
    for (; start + headSize <= bytes.length; start++) {
      const beginsPacket = start === packetStart;
      const end = endOf(start, beginsPacket);
      if (end === 0) continue;
      const candidate = { start, end, beginsPacket };
      if (end > bytes.length) this.#remember(candidate);
      else if (isFrame(candidate)) return { skipped: start, found: true };
    }
    const skipped = this.#candidates[0]?.start ?? start;
    this.#next = start - skipped;
    for (const candidate of this.#candidates) {
      candidate.start -= skipped;
      candidate.end -= skipped;
    }
    return { skipped, found: false };
  }

  /** Returns the start of a frame whose end won't come. Less of it can be checked, so it must begin a packet. */
  findTruncated({ endOf, isPlausible }: Probe): number | undefined {
    return this.#candidates.find(
      ({ start, end, beginsPacket }) => beginsPacket && endOf(start, true) === end && isPlausible(start, end),
    )?.start;
  }

  #remember(candidate: Candidate): void {
    if (this.#candidates.push(candidate) <= MAX_CANDIDATES) return;
    const weakest = this.#candidates.findIndex(({ beginsPacket }) => !beginsPacket);
    this.#candidates.splice(Math.max(weakest, 0), 1);
  }
}
