import type { IncomingMessage, ServerResponse } from "node:http";
import type { ProbeOptions } from "../../troubleshoot/probe/index.ts";
import { refuse } from "./local-server.ts";
import { bodyOf } from "./request-body.ts";

/** How to reach the cluster. Only the command line sets it. */
export type ClusterAccess = Pick<ProbeOptions, "broker" | "secrets">;

/** All that a page can choose. */
type Choice = Pick<ProbeOptions, "topics" | "groups" | "seconds">;

const MAX_BODY_BYTES = 4096;
const MAX_SECONDS = 600;
const EXPECTED = `Expected JSON of at most 4 KiB with an optional topic, group and seconds (0 to ${MAX_SECONDS}).`;

/** Runs the diagnoses that pages ask for, one at a time. It records nothing. */
export class DiagnosisRoute {
  readonly #access: ClusterAccess;
  #running: AbortController | undefined;

  constructor(access: ClusterAccess) {
    this.#access = access;
  }

  /** Responds with lines of JSON: some with `progress`, then one with `report` or `error`. Closing the request stops it. */
  async run(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const running = new AbortController();
    response.on("close", () => running.abort());
    const choice = choiceOf(await bodyOf(request, MAX_BODY_BYTES));
    if (!choice) return refuse(response, 400, EXPECTED);
    if (this.#running) return refuse(response, 409, "Another diagnosis is running. Wait until it ends.");
    this.#running = running;
    response.writeHead(200, { "Content-Type": "application/x-ndjson" });
    const send = (line: object): void => void response.write(`${JSON.stringify(line)}\n`);
    const onProgress = (progress: string): void => send({ progress });
    try {
      const { probeCluster } = await import("../../troubleshoot/probe/index.ts");
      const { signal } = running;
      send({ report: await probeCluster({ ...this.#access, ...choice, controls: "form", signal, onProgress }) });
    } catch (error) {
      send({ error: (error as Error).message });
    } finally {
      this.#running = undefined;
      response.end();
    }
  }

  /** Ends the diagnosis early. Its response then has what is known. */
  stop(response: ServerResponse): void {
    this.#running?.abort();
    response.writeHead(204).end();
  }
}

function choiceOf(body: Buffer | undefined): Choice | undefined {
  const fields = body && objectOf(body.toString());
  if (!fields) return undefined;
  const { topic = "", group = "", seconds, ...others } = fields;
  if (typeof topic !== "string" || typeof group !== "string" || Object.keys(others).length > 0) return undefined;
  if (seconds !== undefined && (typeof seconds !== "number" || seconds < 0 || seconds > MAX_SECONDS)) return undefined;
  return { topics: topic ? [topic] : [], groups: group ? [group] : [], seconds };
}

function objectOf(json: string): Record<string, unknown> | undefined {
  try {
    const value = JSON.parse(json);
    return typeof value === "object" && value !== null && !Array.isArray(value) ? value : undefined;
  } catch {
    return undefined;
  }
}
