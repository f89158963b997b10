import type { FieldNode } from "./field-node.ts";
import type { FieldSchema } from "./message-schema.ts";
import type { Properties } from "./properties.ts";
import type { ReadContext } from "./read-context.ts";

/**
 * Checks the tag of one field.
 * @source Kafka 4.2.0 generator, `FieldSpec.checkTagInvariants`
 */
export function checkFieldTags({ problems }: ReadContext, properties: Properties, field: FieldSchema): void {
  const { tag, taggedVersions, nullableVersions, versions } = field;
  const anyBroken = properties.isBroken("tag") || properties.isBroken("taggedVersions");
  if (tag === undefined) {
    if (!taggedVersions.isEmpty && !anyBroken) {
      problems.error(properties.at("taggedVersions"), "a field with taggedVersions needs a tag");
    }
    return;
  }
  if (field.mapKey) problems.error(properties.at("tag"), "a tagged field cannot be a mapKey");
  if (tag < 0) problems.error(properties.at("tag"), `the tag ${tag} is negative; tags start at 0`);
  if (taggedVersions.isEmpty) {
    if (!anyBroken) problems.error(properties.at("tag"), "a field with a tag needs taggedVersions, such as 0+");
    return;
  }
  if (!taggedVersions.isOpen) {
    const text = `taggedVersions can't have an end: write ${taggedVersions.lowest}+ instead of ${taggedVersions}`;
    problems.error(properties.at("taggedVersions"), text);
  }
  if (!versions.containsAll(taggedVersions)) {
    const text = `taggedVersions ${taggedVersions} must be within the field's versions ${versions}`;
    problems.error(properties.at("taggedVersions"), text);
  }
  const nullableTagged = nullableVersions.intersect(taggedVersions);
  if (!nullableTagged.isEmpty && !nullableTagged.equals(taggedVersions)) {
    const text = `the field is tagged in ${taggedVersions}, but only nullable in ${nullableTagged}; a tagged field must be nullable in all its tagged versions or in none`;
    problems.error(properties.at("nullableVersions"), text);
  }
}

/**
 * Checks the tags in one struct: they must be unique and count up from 0 without gaps.
 * @param complete whether all fields of the struct are valid. If not, a missing tag may belong to an invalid field.
 */
export function checkTagNumbers({ problems }: ReadContext, nodes: readonly FieldNode[], complete: boolean): void {
  const tags = new Map<number, FieldNode>();
  for (const node of nodes) {
    const { tag } = node.field;
    if (tag === undefined || tag < 0) continue;
    const other = tags.get(tag);
    if (other) problems.error(node.properties.at("tag"), `the field ${other.field.name} already has tag ${tag}`);
    else tags.set(tag, node);
  }
  const sorted = [...tags.keys()].sort((a, b) => a - b);
  const gap = sorted.findIndex((tag, index) => tag !== index);
  if (gap < 0 || !complete) return;
  const text = `tag ${gap} is missing before tag ${sorted[gap]}; the tags of a struct must count up from 0`;
  problems.error(tags.get(sorted[gap]!)!.properties.at("tag"), text);
}
