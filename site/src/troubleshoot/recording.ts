import { readFileSync } from "node:fs";
import { join } from "node:path";
import { openSource } from "../../../src/traffic/analysis/index.ts";
import { CaptureFiles, type Exchange } from "../../../src/traffic/dissect/index.ts";
import { diagnoseFiles, plotHtml, plotOf, type ShownFinding } from "../../../src/troubleshoot/diagnosis/index.ts";
import { type Excerpt, excerpt } from "../guides/guide.ts";
import { catalog, frameOf } from "../guides/message.ts";
import { ROOT } from "../lib/library/module.ts";
import type { Incident } from "./incident.ts";

/** A finding in a capture. */
interface Diagnosis {
  finding: ShownFinding;
  /** As HTML. */
  picture: string;
}

/** What an incident's page takes from its capture. */
interface Recording extends Diagnosis {
  excerpts: Excerpt[];
}

/** Returns the capture of an incident, as gzip. */
export function captureOf({ id, capture }: Pick<Incident, "id" | "capture">): Uint8Array<ArrayBuffer> {
  const path = capture ? `test/troubleshoot/diagnosis/data/${capture}` : `site/src/troubleshoot/captures/${id}`;
  return readFileSync(join(ROOT, `${path}.pcap.gz`));
}

/**
 * Returns the finding with an ID in a capture.
 * @throws Error if the capture doesn't have that finding
 */
export async function diagnosisOf(incident: Pick<Incident, "id" | "capture">): Promise<Diagnosis> {
  const file = await openSource(captureOf(incident));
  const report = await diagnoseFiles([file], { catalog });
  const finding = report.findings.find(({ id }) => id === incident.id);
  if (!finding)
    throw new Error(`${incident.capture ?? incident.id}.pcap.gz: expected ${incident.id}, got "${report.headline}"`);
  return { finding, picture: plotHtml(plotOf(finding.picture, report)) };
}

/**
 * Diagnoses the capture of an incident, and finds the messages that its page shows.
 * @throws Error if the capture doesn't have the incident
 */
export async function recordingOf(incident: Incident): Promise<Recording> {
  const { finding, picture } = await diagnosisOf(incident);
  const file = await openSource(captureOf(incident));
  const exchanges = new Map<number, Exchange>();
  const traffic = new CaptureFiles([file], {
    catalog,
    bytes: "owned",
    findsNames: false,
    onError(error) {
      throw error;
    },
    onEvent: (event) => event.kind === "exchange" && exchanges.set(event.exchange.number, event.exchange),
  });
  for await (const _ of traffic.read());
  const excerpts = incident.proofs.map(({ title, evidence, direction, fields, text }, i) => {
    const { apiName, apiVersion, clientId, sent, received } = exchanges.get(finding.evidence[evidence]!)!;
    const { bytes } = (direction === "request" ? sent : received)!.frame!;
    const message = frameOf(apiName!, direction, apiVersion, bytes);
    return excerpt(`proof-${i + 1}`, title, message, fields, [text], [clientId!, "broker"]);
  });
  return { finding, picture, excerpts };
}
