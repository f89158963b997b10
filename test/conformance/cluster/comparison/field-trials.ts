import { OFFERED_VERSIONS } from "../../../../src/conformance/cluster/bodies.ts";
import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import type { StructLayout, TypeLayout } from "../../../../src/core/layout/index.ts";
import { ZERO_UUID } from "../../../../src/core/wire/index.ts";
import type { Trial } from "./conversation.ts";
import { SITUATIONS, type Situation } from "./situations.ts";

interface Change {
  /** `.topics[].name=empty`. */
  label: string;
  apply(value: unknown): unknown;
}

/** Sends each valid request with one field as zero, -1, empty or null. */
export function listFieldTrials(): Trial[] {
  return SITUATIONS.flatMap((situation) => {
    const [api] = situation;
    const [oldest, newest] = OFFERED_VERSIONS[api as keyof typeof OFFERED_VERSIONS];
    const trials: Trial[] = [];
    const triedLabels = new Set<string>();
    for (let version: number = newest; version >= oldest; version--) {
      const changes = listFieldChanges(defaultCatalog().layout(`${api}Request`, version).struct);
      // Between the newest and the oldest version, only those count that have a field which the later ones lack.
      if (version > oldest && changes.every(({ label }) => triedLabels.has(label))) continue;
      for (const change of [{ label: ".unchanged", apply: (body: unknown) => body }, ...changes]) {
        triedLabels.add(change.label);
        trials.push(makeTrial(situation, version, change));
      }
    }
    return trials;
  });
}

function makeTrial([api, name, steps, makeBody]: Situation, version: number, { label, apply }: Change): Trial {
  return {
    id: `${api}/${name}/v${version} ${label.slice(1)}`,
    async run(conversation) {
      for (const step of steps) await step(conversation, version);
      await conversation.compare(api, version, apply(makeBody(conversation)) as object);
    },
  };
}

function listFieldChanges({ fields, taggedFields }: StructLayout): Change[] {
  return [...fields, ...taggedFields].flatMap(({ key, type }) =>
    listChanges(type).map(({ label, apply }) => ({
      label: `.${key}${label}`,
      apply: (struct: Record<string, unknown> = {}) => ({ ...struct, [key]: apply(struct[key]) }),
    })),
  );
}

function listChanges(type: TypeLayout): Change[] {
  if (type.kind === "struct") return listFieldChanges(type.struct);
  const values = { ...listBlankValues(type), ...("nullable" in type && type.nullable && { null: null }) };
  const changes = Object.entries(values).map(([name, value]) => ({ label: `=${name}`, apply: () => value }));
  if (type.kind !== "array") return changes;
  const inElement = listChanges(type.element).map(({ label, apply }) => ({
    label: `[]${label}`,
    apply: (list?: unknown[]) => [apply(list?.[0])],
  }));
  return [...changes, ...inElement];
}

function listBlankValues({ kind }: TypeLayout): Record<string, unknown> {
  if (kind === "array") return { empty: [] };
  if (kind === "string") return { empty: "" };
  if (kind === "bytes" || kind === "records") return { empty: new Uint8Array() };
  if (kind === "bool") return { false: false, true: true };
  if (kind === "uuid") return { 0: ZERO_UUID };
  return kind === "int64" ? { 0: 0n, "-1": -1n } : { 0: 0, "-1": -1 };
}
