// What changed in the APIs and the error codes between two Kafka releases.
import {
  type ApiError,
  type ApiPast,
  apiHistory,
  defaultCatalog,
  describePatchGap,
  type ErrorCodeFact,
  supportedVersions,
} from "../../../core/catalog/index.ts";
import { isForClients } from "../scope.ts";
import { type ApiChange, listApiChanges, type ReleaseSpan } from "./api-changes.ts";
import { noteData } from "./note-data.ts";

/** The changes on the way from one release to another. What came and went between the two is left out. */
export interface ReleaseDiff {
  /** Undefined if `to` is Kafka's first release. */
  from: string | undefined;
  to: string;
  isDowngrade: boolean;
  /** False if one of the two releases has no schemas. */
  areFieldsKnown: boolean;
  /** In the order of their API keys. */
  apis: ApiChange[];
  errors: ErrorChange[];
  /** The oldest first. */
  notes: ReleaseNote[];
}

/** Something that a release changed for clients, and that no version shows. */
export interface ReleaseNote {
  release: string;
  text: string;
  /** Empty if it holds for all APIs. */
  apis: string[];
  /** Places in Kafka's code, and KIPs. */
  sources: string[];
}

/** An error code that only one of two releases has. */
export interface ErrorChange {
  kind: "error-added" | "error-removed";
  name: string;
  code: number;
  /** The release that added it. */
  release: string;
  /** False if only APIs between brokers and controllers return it. */
  isForClients: boolean;
}

/**
 * Compares two of Kafka's releases.
 * @param apiKeys limits the result to these APIs, and to the errors that they return
 */
export function diffReleases(from: string | undefined, to: string, apiKeys?: readonly number[]): ReleaseDiff {
  const catalog = defaultCatalog();
  const history = apiHistory(catalog.history!);
  const fromIndex = history.releases.indexOf(from ?? "");
  const toIndex = history.releases.indexOf(to);
  const isDowngrade = fromIndex > toIndex;
  const older = isDowngrade ? to : from;
  const laterReleases = history.releases.slice(Math.min(fromIndex, toIndex) + 1, Math.max(fromIndex, toIndex) + 1);
  const isChosen = ({ apiKey }: Pick<ApiPast, "apiKey">): boolean => apiKeys?.includes(apiKey) ?? true;
  const span: ReleaseSpan = { history, releases: [older, ...laterReleases], isDowngrade };

  const newerVersions = supportedVersions(history, laterReleases.at(-1)!, { unstable: true });
  const isReturnedByChosen = ({ api, versions }: ApiError): boolean => {
    const { apiKey } = catalog.api(api);
    const supported = [...(newerVersions.get(apiKey) ?? [])];
    return isChosen({ apiKey }) && supported.some((version) => versions?.contains(version) ?? true);
  };
  const isAboutChosen = ({ apis }: ReleaseNote): boolean =>
    apis.length === 0 || apis.some((name) => isChosen(catalog.api(name)));
  const describeError = (error: ErrorCodeFact): ErrorChange[] => {
    const uses = catalog.returnedBy(error);
    if (apiKeys && !uses.some(isReturnedByChosen)) return [];
    const apis = uses.map(({ api }) => catalog.api(api));
    return [
      {
        kind: isDowngrade ? "error-removed" : "error-added",
        name: error.name,
        code: error.code,
        release: error.since!,
        isForClients: apis.length === 0 || apis.some((api) => isForClients(catalog, api)),
      },
    ];
  };
  return {
    from,
    to,
    isDowngrade,
    areFieldsKnown: catalog.history!.schemaReleases.includes(older ?? ""),
    apis: history.apis.filter(isChosen).flatMap((api) => listApiChanges(span, api)),
    errors: catalog.errors
      .filter(({ code, since = "" }) => code !== 0 && laterReleases.includes(since))
      .flatMap(describeError),
    notes: listNotes(laterReleases).filter(isAboutChosen),
  };
}

function listNotes(releases: readonly string[]): ReleaseNote[] {
  const notes: Record<string, Omit<ReleaseNote, "release">[]> = JSON.parse(
    noteData.replace("{patchGap}", describePatchGap("also lacks")),
  );
  return releases.flatMap((release) => (notes[release] ?? []).map((note) => ({ release, ...note })));
}
