import { ERROR_MS, NOTICE_MS, showNotice } from "../notice.ts";
import { isKafkaSchemaFile } from "../other-file.ts";
import { byId } from "../page.ts";
import { loadSchemas } from "./load-schemas.ts";
import { isSchemaFile, pageSchemas } from "./page-schemas.ts";

/**
 * Keeps the files that are schemas, says what became of them, and returns the others.
 * @param areSchemas whether all of them are
 */
export async function takeSchemas(files: readonly File[], areSchemas: boolean): Promise<File[]> {
  const isForRecords = async (file: File): Promise<boolean> =>
    (areSchemas || (await isSchemaFile(file))) && !(await isKafkaSchemaFile(file));
  const verdicts = await Promise.all(files.map(isForRecords));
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
