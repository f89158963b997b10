import { button, make, withCode } from "../workbench/dom.ts";

/** The request that the Send button of a page makes from its sample. */
export interface WorkingRequest {
  hex: string;
  /** The part of its link to the workbench after the `#`. */
  share: string;
  /** The values that differ from the sample's: `acks=-1`. */
  changes: string[];
  /** The paths of its zeros and empty values that a user would have to choose. */
  placeholders: string[];
}

/** What the dialog says about a page's sample. */
export interface SampleNotes {
  /** Set if the request has placeholders. It comes first, because it explains the broker's error. */
  placeholders?: HTMLElement | undefined;
  changes?: HTMLElement | undefined;
}

const listInCode = (texts: readonly string[]): string => texts.map((text) => `\`${text}\``).join(", ");

/** Describes a request that was made from a sample. */
export function describeWorkingRequest(request: WorkingRequest, sendSample: () => void): SampleNotes {
  const { share, changes, placeholders } = request;
  const fact = `This sample has placeholders instead of real values: ${listInCode(placeholders)}. `;
  const text = withCode(`Unlike the page's sample, this request has ${listInCode(changes)}. `);
  const asItIs = button("Use the sample as it is", sendSample, { className: "link" });
  return {
    placeholders: placeholders.length > 0 ? linkToEditor(fact, share) : undefined,
    changes: changes.length > 0 ? make("p", { className: "soft" }, ...text, asItIs) : undefined,
  };
}

/** Describes a sample that is sent as it is. */
export function describeUnchangedSample(share: string): SampleNotes {
  return { placeholders: linkToEditor("This sample has placeholders, such as zeros and empty names. ", share) };
}

function linkToEditor(fact: string, share: string): HTMLElement {
  const link = make("a", { href: `${document.body.dataset.root ?? ""}workbench/#${share}` }, "Edit the request");
  return make("p", {}, ...withCode(fact), link, " to put in your own values.");
}
