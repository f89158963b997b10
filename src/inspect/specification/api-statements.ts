import { type Api, formatVersions } from "../../core/catalog/index.ts";
import {
  currentVersions,
  describeField,
  describeMessage,
  describeReleases,
  groupByNode,
  guideFacts,
  kipText,
  limitsText,
  linkFields,
  listFieldHistories,
  versionSteps,
} from "../render/index.ts";
import type { SpecificationScope } from "./scope.ts";
import { describeRow, type Statement, state } from "./statement.ts";

/** Lists each API and message: its usage, its fields, its versions and its errors. */
export function listMessageStatements(scope: SpecificationScope): Statement[] {
  const { catalog, apis, messages } = scope;
  const others = messages.filter((name) => !catalog.apiOf(catalog.message(name)));
  return [
    ...apis.flatMap((api) => [
      ...listUsage(scope, api),
      ...listFields(scope, api.name, api.request.name, "request"),
      ...listFields(scope, api.name, api.response.name, "response"),
      ...listVersions(scope, api.name, [api.request.name, api.response.name]),
      ...listErrors(scope, api),
    ]),
    ...others.flatMap((name) => [...listFields(scope, name, name, "message"), ...listVersions(scope, name, [name])]),
  ];
}

/** Lists the APIs with their keys and purposes. */
export function listApiStatements({ catalog, apis }: SpecificationScope): Statement[] {
  return apis.map(({ name, apiKey, request, listeners }) => {
    const current = currentVersions(catalog, request.name);
    const removed = catalog.versions(request.name).filter((version) => !current.contains(version));
    return state(
      "reference/",
      `${name}, API key ${apiKey}:`,
      catalog.guideOf(name)?.purpose ?? request.about,
      !current.isEmpty && `Versions: ${current}.`,
      removed.length > 0 && `Removed versions: ${formatVersions(removed)}.`,
      listeners.length > 0 && `Listeners: ${listeners.join(", ")}.`,
    );
  });
}

/** Says which kind of node gets which APIs. */
export function listNodeStatements({ catalog, apis, side }: SpecificationScope): Statement[] {
  return (side === "broker" ? [] : groupByNode(catalog, apis)).map((group) =>
    state("nodes/", `Send to ${group.node}: ${group.apis.map(({ api }) => api.name).join(", ")}.`, group.howToFind),
  );
}

function listUsage({ catalog, side }: SpecificationScope, { name, request }: Api): Statement[] {
  const guide = catalog.guideOf(name);
  const address = `${name}/v${catalog.newestVersion(request.name)}/#using`;
  return (guide ? guideFacts(guide) : [])
    .filter(({ label }) => side !== "broker" || label === "ACL")
    .flatMap(({ label, value, states }) => [
      state(address, `${label}: ${value}`),
      ...(states?.rows ?? []).map((row) => state(address, describeRow(states!.columns, row))),
    ]);
}

/** @param id starts the anchors of the message's fields */
function listFields({ catalog }: SpecificationScope, page: string, message: string, id: string): Statement[] {
  const fields = linkFields(listFieldHistories(catalog, message), id).map(({ history, href }) => {
    const { schema, schemaPath } = [...history.byVersion.values()].at(-1)!;
    const values = catalog.namedValues(message, schemaPath)?.name;
    const hasPage = catalog.enumerations.some(({ name }) => name === values);
    return state(`${page}/${href}`, `${describeField(history)}:`, schema.about, hasPage && `See values/#${values}`);
  });
  const opening = `${describeMessage(catalog, message, catalog.versions(message))}.`;
  return [state(`${page}/#${id}`, opening, catalog.message(message).about), ...fields];
}

/** The fields have their own versions, so a version only says what they don't show. */
function listVersions({ catalog }: SpecificationScope, page: string, messages: readonly string[]): Statement[] {
  return versionSteps(catalog, messages).flatMap(({ version, note, kips }) => {
    // Other messages got their schema files long after their bytes, and the catalogue only knows the files' releases.
    const releases = catalog.findApi(page) && describeReleases(catalog, messages[0]!, version);
    const since = releases && `Kafka ${releases}.`;
    const statement = state(`${page}/v${version}/`, since, note, kips.map(kipText).join("; "));
    return statement.text ? statement : [];
  });
}

function listErrors({ catalog, side }: SpecificationScope, { name, request }: Api): Statement[] {
  return catalog.errorsOf(name).map((entry) => {
    const version = catalog.versions(request.name).findLast((other) => entry.versions?.contains(other) ?? true);
    const { name: error, code, retriable } = entry.error;
    const facts = [`${error} (${code})`, retriable && "retriable", limitsText(entry)].filter(Boolean).join(", ");
    return state(`${name}/v${version}/#errors`, `${facts}:`, entry.cause, side !== "broker" && entry.action);
  });
}
