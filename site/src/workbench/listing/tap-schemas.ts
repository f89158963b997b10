import {
  keyText,
  type PayloadSchemaFile,
  type SchemaKey,
  type SchemaSource,
} from "../../../../src/core/payload/index.ts";
import { pageSchemas } from "../schemas/page-schemas.ts";
import { withStatus } from "../status.ts";
import { askTap, parseWithBytes } from "./tap-client.ts";

/** Other bytes can look like a schema ID. */
const MAX_IDS = 1000;

/**
 * Lets the page use the schemas of the tap's `--registry` and `--value-schema`. It asks for an ID when a record names it.
 * @param onArrival is called when records should be decoded again
 */
export async function useTapSchemas(token: string, signal: AbortSignal, onArrival: () => void): Promise<void> {
  const ask = async <Body>(path: string): Promise<Body> =>
    parseWithBytes(await (await askTap(path, token, signal)).text());
  const files = await ask<PayloadSchemaFile[]>("schema-files");
  const known = new Map<string, SchemaSource | undefined>();
  const load = async (key: SchemaKey): Promise<void> => {
    const query = key.subject === undefined ? "" : `?${new URLSearchParams({ subject: key.subject })}`;
    const source = await ask<SchemaSource | null>(`schema/${key.id}${query}`);
    if (!source) return;
    known.set(keyText(key), source);
    await pageSchemas.useTap([], find);
    onArrival();
  };
  /** Lets the next record with this ID ask again. If the tap has stopped, the page says so. */
  const forget = (id: string): Promise<void> => {
    known.delete(id);
    return pageSchemas.useTap([], find);
  };
  const find = (key: SchemaKey): SchemaSource | undefined => {
    const id = keyText(key);
    if (known.has(id) || known.size >= MAX_IDS) return known.get(id);
    known.set(id, undefined);
    withStatus("Loading a schema", load(key)).catch(() => forget(id));
    return undefined;
  };
  await pageSchemas.useTap(files, find);
}
