import { KwireError } from "../../core/error/index.ts";
import {
  type RegistryEntry,
  registryEntryOf,
  type SchemaKey,
  type SchemaSource,
  splitSubject,
  withReferences,
} from "../../core/payload/index.ts";
import type { Asking, RegistryApi } from "./registry-api.ts";

/** A schema with all that it refers to. */
export interface FoundSchema {
  source: SchemaSource;
  /** False if another context may have the schema that was meant. */
  isCertain: boolean;
}

/**
 * Looks up a schema as Confluent's deserializers do. With the subject, the registry searches all its contexts.
 * @param hasContexts asks whether the registry has more than the default context
 * @throws KwireError `schema`
 * @source Confluent's `AbstractSchemaRegistry.getSchemaKeyUsingContexts`
 */
export function* lookUp(
  api: RegistryApi,
  { id, subject }: SchemaKey,
  hasContexts: () => Asking<boolean>,
): Asking<FoundSchema | undefined> {
  const path = `schemas/${typeof id === "number" ? "ids" : "guids"}/${id}`;
  const query = subject === undefined ? "" : `?subject=${encoded(subject)}`;
  const inSubject = query === "" ? undefined : yield* api.get(path + query);
  // If the URL names a context, the registry only finds an ID that belongs to the subject. Not all subjects are named after topics.
  const body = inSubject ?? (yield* api.get(path));
  if (body === undefined && api.hasLogin) throw broken(`schema ${id} wasn't found, or your login may not read it`);
  if (body === undefined) return undefined;
  const entry = registryEntryOf(body);
  // If the subject lacks the ID, the registry falls back to the default context. So only its own word counts.
  const hasReferences = entry.format !== "json" && entry.wanted.length > 0;
  if (inSubject !== undefined && entry.subject === undefined && (hasReferences || (yield* hasContexts())))
    entry.subject = yield* subjectWithContext(api, `${path}/versions${query}`, subject!);
  const isOfSubject = inSubject !== undefined && splitSubject(entry.subject ?? "").name === subject;
  return { source: yield* sourceOf(api, entry), isCertain: isOfSubject || typeof id === "string" };
}

/** References are in the context of their schema. Older registries only tell it in the list of the schema's versions. */
function* subjectWithContext(api: RegistryApi, path: string, subject: string): Asking<string | undefined> {
  const versions = yield* api.getOptional(path);
  const subjects: unknown[] = Array.isArray(versions) ? versions.map((version) => version?.subject) : [];
  return subjects.find((own): own is string => typeof own === "string" && splitSubject(own).name === subject);
}

function* sourceOf(api: RegistryApi, entry: RegistryEntry): Asking<SchemaSource> {
  const collecting = withReferences(entry);
  let step = collecting.next();
  while (!step.done) {
    const { subject, version } = step.value;
    const body = yield* api.get(`subjects/${encoded(subject)}/versions/${version}?deleted=true`);
    if (body === undefined) {
      const reason = `the registry lacks its reference, version ${version} of subject ${JSON.stringify(subject)}`;
      throw broken(api.hasLogin ? `${reason}, or your login may not read it` : reason);
    }
    step = collecting.next(registryEntryOf(body));
  }
  return step.value;
}

function encoded(subject: string): string {
  return encodeURIComponent(subject.toWellFormed());
}

function broken(reason: string): KwireError {
  return new KwireError(reason, { code: "schema" });
}
