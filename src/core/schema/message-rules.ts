import { trimJava } from "./java-text.ts";
import { readWord } from "./json-values.ts";
import type { MessageSchema } from "./message-schema.ts";
import type { ListItem, Properties } from "./properties.ts";
import type { ReadContext } from "./read-context.ts";
import { listenerTypes } from "./schema-words.ts";
import { VersionRange } from "./version-range.ts";

/** Checks validVersions: they need an end, and for generator 3.9 at least one version. */
export function checkValidVersions(context: ReadContext, properties: Properties, range: VersionRange): void {
  const { problems, generator } = context;
  if (range.isOpen) {
    problems.error(properties.at("validVersions"), `${range} has no end; validVersions need a highest version`);
  } else if (range.isEmpty && generator === "3.9") {
    problems.error(properties.at("validVersions"), "the message has no versions; Kafka only accepts that since 4.0");
  }
}

/** Reads the message's flexibleVersions: `none`, or a range without an end. */
export function readFlexibleVersions(context: ReadContext, properties: Properties, gone: boolean): VersionRange {
  const { problems, mode, generator } = context;
  const text = properties.text("flexibleVersions");
  // Without versions, Kafka doesn't read this range at all, even if it is invalid.
  if (gone && generator === "4.x") return VersionRange.none;
  const range = properties.versions("flexibleVersions") ?? VersionRange.none;
  const place = properties.at("flexibleVersions");
  if (text === undefined && !properties.isBroken("flexibleVersions")) {
    // Up to 2.4, Kafka's own files omitted it instead of writing none.
    if (mode === "load") problems.warning(properties, "the message has no flexibleVersions; using none");
    else
      problems.error(
        properties,
        "the message needs flexibleVersions, such as 0+; write none if no version is flexible",
      );
  } else if (text !== undefined && trimJava(text) === "") {
    problems.warning(place, "the range is blank; write none instead");
  } else if (!range.isEmpty && !range.isOpen) {
    problems.error(place, `flexibleVersions can't have an end: write ${range.lowest}+ or none instead of ${range}`);
  }
  return range;
}

/** Reads the listeners of a request. */
export function readListeners(context: ReadContext, properties: Properties): string[] {
  return (
    properties
      .lists("listeners")
      .map((list) => list.flatMap((item) => readListener(context, item)))
      .at(-1) ?? []
  );
}

function readListener({ problems, mode, generator }: ReadContext, item: ListItem): string[] {
  const words = listenerTypes(generator);
  // Releases before 4.0 have it, and you can load their files too.
  const known = mode === "load" && generator === "4.x" ? [...words, "zkBroker"] : words;
  const reading = readWord(item.node, known, mode === "load");
  if (reading.fault !== undefined) problems.error(item, reading.fault);
  else if (reading.doubt !== undefined) problems.warning(item, reading.doubt);
  else if (reading.value === undefined) problems.warning(item, "null isn't a listener");
  return reading.value === undefined ? [] : [reading.value];
}

/** Checks the rules for the message's type. */
export function checkMessageType({ problems }: ReadContext, properties: Properties, schema: MessageSchema): void {
  const { type, apiKey, validVersions, flexibleVersions } = schema;
  if (type !== "request" && properties.list("listeners").length > 0) {
    problems.error(properties.at("listeners"), `only a request can have listeners, not a ${type}`);
  }
  if (type !== "request" && schema.latestVersionUnstable) {
    problems.error(properties.at("latestVersionUnstable"), `only a request can be unstable, not a ${type}`);
  }
  if (!type.startsWith("coordinator-")) return;
  if (apiKey === undefined && !properties.isBroken("apiKey")) {
    problems.error(properties, `a ${type} needs an apiKey`);
  }
  if (type !== "coordinator-key") return;
  if (!validVersions.equals(VersionRange.of(0, 0))) {
    problems.error(
      properties.at("validVersions"),
      `the validVersions of a coordinator-key must be 0, got ${validVersions}`,
    );
  }
  if (!flexibleVersions.isEmpty) {
    problems.error(properties.at("flexibleVersions"), "a coordinator-key can't have flexible versions; write none");
  }
}
