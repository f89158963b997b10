import { loadPayloadReaders, type PayloadSchemaFile, PayloadSchemas } from "../../../../src/core/payload/index.ts";

/**
 * Makes the schemas of some files. Of those for values without an ID, the last one counts.
 * @throws KwireError if that one is broken
 */
export async function payloadSchemasOf(
  files: readonly PayloadSchemaFile[],
  options?: ConstructorParameters<typeof PayloadSchemas>[0],
): Promise<PayloadSchemas> {
  const payloads = new PayloadSchemas(options);
  const chosen = files.findLast(({ forValues }) => forValues);
  await loadPayloadReaders();
  for (const { name, content } of files) payloads.addFile(name, content);
  if (chosen) payloads.setValueSchema(chosen.name, chosen.content, chosen.forValues!.message);
  return payloads;
}
