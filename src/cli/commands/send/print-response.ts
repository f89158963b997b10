import type { Catalog } from "../../../core/catalog/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import type { DecodedFrame } from "../../../core/protocol/index.ts";
import { toHex } from "../../../core/wire/index.ts";
import { hideCredentials, isMetadataResponse } from "../../../inspect/edit/index.ts";
import { type ErrorCodes, errorCodesOf, errorCodesText } from "../../../inspect/render/index.ts";
import { decodeResponse, type Outgoing } from "../../../live/client/index.ts";
import { limitHeapFor } from "../../io/limit-heap.ts";
import { printLines } from "../../io/print-pieces.ts";
import { type OutputForm, type Printing, printMessages } from "../decode/print-messages.ts";
import { metadataReader } from "./metadata-response.ts";
import { renderValues, viewOf } from "./values-text.ts";

/** The flags that choose how a response is printed. */
export interface ResponseFlags extends OutputForm {
  binary?: boolean;
  values?: boolean;
  showSecrets?: boolean;
}

/** Prints a response, and returns whether its error codes mean that the request has failed. */
export async function printResponse(
  printing: Printing,
  request: Outgoing,
  bytes: Uint8Array,
  flags: ResponseFlags,
): Promise<boolean> {
  const { terminal, catalog } = printing;
  limitHeapFor(bytes);
  const frame = decodeResponse(request, bytes, catalog);
  const errors = !frame || frame.error ? undefined : errorCodesOf(frame.root);
  const hasFailed = errors !== undefined && !isNormalStep(frame!.api.name, errors);
  if (flags.binary) {
    await terminal.write(bytes);
    if (hasFailed) terminal.note(describeErrors(catalog, errors));
    return hasFailed;
  }
  if (!frame) {
    terminal.note("kwire doesn't know this API or version, so it can't decode the response.");
    if (flags.json || flags.kafkaJson) await terminal.writeJson({ raw: bytes.toBase64() });
    else await terminal.write(`${toHex(bytes)}\n`);
    return false;
  }
  const isTree = !flags.json && !flags.kafkaJson;
  await printFrame(printing, request, frame, bytes, flags);
  // It comes last, so that it is still on the screen after a long tree.
  if (errors && (isTree || hasFailed)) terminal.note(describeErrors(catalog, errors));
  return hasFailed;
}

async function printFrame(
  printing: Printing,
  request: Outgoing,
  frame: DecodedFrame,
  bytes: Uint8Array,
  { values, showSecrets }: ResponseFlags,
): Promise<void> {
  const { terminal, catalog } = printing;
  const { doc } = viewOf(frame, bytes);
  const sent = request.frame && viewOf(request.frame, request.bytes).doc;
  const blanked = showSecrets ? undefined : hideCredentials(catalog, doc, sent);
  const shownBytes = blanked ?? bytes;
  const shown = blanked ? decodeResponse(request, shownBytes, catalog)! : frame;
  // Only the tree shows where a response is broken or unusual.
  const isValues = values && !frame.error && frame.findings.length === 0;
  if (isValues) {
    const isMetadata = isMetadataResponse(catalog, doc, sent);
    const readBatch = isMetadata ? await metadataReader(catalog, bytes, showSecrets) : undefined;
    await printLines(terminal, renderValues(catalog, shown, shownBytes, readBatch));
  } else await printMessages(printing, { split: () => [shownBytes], read: () => ({ frame: shown }) }, shownBytes);
  if (!blanked) return;
  const fate = isValues ? "are hidden" : "were overwritten with x";
  terminal.note(`Values that may be secrets ${fate}. Add --show-secrets to see them.`);
}

/** These two tell a client what to send next. */
function isNormalStep(api: string, { code, count }: ErrorCodes): boolean {
  const isVersionHint = api === "ApiVersions" && code === errorCodes.UNSUPPORTED_VERSION;
  return count === 1 && (isVersionHint || code === errorCodes.MEMBER_ID_REQUIRED);
}

function describeErrors(catalog: Catalog, errors: ErrorCodes): string {
  return `The broker returned ${errorCodesText(catalog, errors)}.`;
}
