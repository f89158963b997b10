import { ROOT } from "../scripts/lib/repository.mjs";

const SOURCE = `${ROOT}src/`.replaceAll("\\", "/").replace(/[^\w/]/g, "\\$&");

/**
 * Options of vitest that let Node load `src/` itself. Vite would take longer to compile it, and its code runs slower.
 * A test then can't replace an export with `vi.spyOn`, but it can replace a method.
 */
export const NATIVE_SOURCE = { server: { deps: { external: [new RegExp(`^${SOURCE}.*\\.ts$`)] } } };
