import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import { type DecodedFrame, decodeFrame, encodeFrame } from "../../../../src/core/protocol/index.ts";
import { hideOtherRuns, isNumeric, listResponseFields, type ResponseField } from "./response-fields.ts";

/** The programs check these. */
const CHECKED_SETTINGS = ["cleanup.policy", "message.timestamp.type", "retention.ms", "segment.bytes"];
/** The field's type decides which of them can be encoded. */
const CANDIDATES: Readonly<Record<string, readonly unknown[]>> = {
  null: [null],
  empty: ["", [], new Uint8Array()],
  negative: [-1, -1n],
};

/** Which occurrences change: all, only the null or empty ones, or one in a setting that no program checks. */
export type ChangeScope = "all" | "swap" | "one";

/** Makes one field null, empty or negative in the responses of one run. */
export class OddValueEdit {
  /** Whether any response has got the value. */
  isApplied = false;
  readonly #path: string;
  readonly #oddity: string;
  readonly #name: string;
  readonly #scope: ChangeScope;

  /**
   * @param change is a path and an oddity: `Metadata.clusterId null`
   * @param name is the name of the run's topic and group
   */
  constructor(change: string, name: string, scope: ChangeScope = "all") {
    [this.#path, this.#oddity] = change.split(" ") as [string, string];
    this.#name = name;
    this.#scope = scope;
  }

  /** An edit for the watching proxy. */
  readonly edit = (response: DecodedFrame): void => {
    hideOtherRuns(response, this.#name);
    if (!this.#path.startsWith(`${response.api.name}.`)) return;
    const fields = this.#chooseFields(response);
    if (fields.length === 0) return;
    for (const candidate of CANDIDATES[this.#oddity]!) {
      for (const { set } of fields) set(candidate);
      if (!this.#survivesEncoding(response)) continue;
      this.isApplied = true;
      return;
    }
    for (const { set, value } of fields) set(value);
  };

  #chooseFields(response: DecodedFrame): ResponseField[] {
    const fields = listResponseFields(response).filter(
      ({ path, value, oddity }) =>
        path === this.#path && oddity !== this.#oddity && isNumeric(value) === (this.#oddity === "negative"),
    );
    if (this.#scope === "all") return fields;
    if (this.#scope === "swap") return fields.filter(({ oddity }) => oddity !== undefined);
    return fields.filter(({ setting }) => setting && !CHECKED_SETTINGS.includes(setting)).slice(0, 1);
  }

  #survivesEncoding(response: DecodedFrame): boolean {
    try {
      const bytes = encodeFrame(defaultCatalog(), response);
      const decoded = decodeFrame(defaultCatalog(), response.api, "response", response.version, bytes);
      return listResponseFields(decoded).some(({ path, oddity }) => path === this.#path && oddity === this.#oddity);
    } catch {
      return false;
    }
  }
}
