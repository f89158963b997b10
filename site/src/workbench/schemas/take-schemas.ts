import { ERROR_MS, showNotice } from "../notice.ts";
import { byId } from "../page.ts";
import { loadSchemas } from "./load-schemas.ts";
import { isSchemaFile, pageSchemas } from "./page-schemas.ts";

const NOTICE_MS = 8000;

/**
 * Keeps the files that are schemas, says what became of them, and returns the others.
 * @param areSchemas whether all of them are
 */
export async function takeSchemas(files: readonly File[], areSchemas: boolean): Promise<File[]> {
  const verdicts = await Promise.all(files.map((file) => areSchemas || isSchemaFile(file)));
  const schemas = files.filter((_, i) => verdicts[i]);
  const { id } = byId("schema-file").dataset;
  if (areSchemas && id && schemas.length === 1)
    schemas[0] = new File(schemas, `${id}.${schemas[0]!.name.split(".").at(-1)}`);
  await loadSchemas();
  if (schemas.length > 0)
    await pageSchemas.add(schemas).then(
      (text) => showNotice(text, NOTICE_MS),
      (error: Error) => showNotice(`No schema was added. ${error.message}`, ERROR_MS),
    );
  return files.filter((_, i) => !verdicts[i]);
}
