const MAX_MIB = 512;
const TICK_MS = 5000;

/** What the pool needs of a connection. */
interface PooledLink {
  heldBytes: number;
  tick(ms: number): void;
  destroy(how: "reset" | "capture-ended", cause?: string): void;
}

/** The open connections of a tap. It bounds their memory together, and finds the stalled ones. */
export class LinkPool<Link extends PooledLink = PooledLink> {
  readonly links: Set<Link> = new Set();
  readonly #timer = setInterval(() => {
    for (const link of this.links) link.tick(TICK_MS);
  }, TICK_MS).unref();
  #heldBytes = 0;

  add(link: Link): void {
    this.links.add(link);
  }

  remove(link: Link): void {
    if (this.links.delete(link)) this.#heldBytes -= link.heldBytes;
  }

  /** Notes how much a connection holds. Beyond the limit, the one that holds most is closed. */
  hold(link: Link, bytes: number): void {
    this.#heldBytes += bytes - link.heldBytes;
    link.heldBytes = bytes;
    if (this.#heldBytes <= MAX_MIB << 20) return;
    const largest = [...this.links].reduce((a, b) => (b.heldBytes > a.heldBytes ? b : a));
    largest.destroy(
      "reset",
      `closed, because the tap holds more than ${MAX_MIB} MiB and this connection has the largest part`,
    );
  }

  close(): void {
    clearInterval(this.#timer);
    for (const link of this.links) link.destroy("capture-ended");
  }
}
