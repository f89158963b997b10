let isLimited = false;

/** In a long run, V8 would grow its space for new objects to more than 100 MB, and let garbage pile up. */
export function limitHeap(): void {
  if (isLimited) return;
  isLimited = true;
  process.getBuiltinModule("node:v8").setFlagsFromString("--semi-space-growth-factor=1 --heap-growing-percent=50");
}
