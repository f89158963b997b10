/** From this size on, the garbage of printing matters. */
const LARGE_BYTES = 1 << 16;

let isLimited = false;

/** In a long run, V8 would grow its space for new objects to more than 100 MB, and let garbage pile up. */
export function limitHeap(): void {
  if (isLimited) return;
  isLimited = true;
  process.getBuiltinModule("node:v8").setFlagsFromString("--semi-space-growth-factor=1 --heap-growing-percent=50");
}

/** Call it before you decode an input to print it. */
export function limitHeapFor({ length }: Uint8Array | string): void {
  if (length >= LARGE_BYTES) limitHeap();
}
