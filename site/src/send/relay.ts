import type { Doc, PreparedRequest } from "../../../src/inspect/edit/index.ts";
import { authorization, forgetToken } from "./token.ts";

/** What came of a request. */
export type Relayed =
  /** No server relays requests for this browser. */
  | { kind: "no-broker"; why: string }
  | { kind: "response"; broker: string; doc: Doc }
  /** `confirm` means that the request can change the cluster, and wasn't sent yet. */
  | { kind: "confirm" | "not-sent" | "failed" | "no-response"; broker: string; text: string };

/** Sends a request to the broker of `kwire serve --to`. Without its link, nothing leaves the browser. */
export async function relay({ bytes }: PreparedRequest, isConfirmed: boolean): Promise<Relayed> {
  const permit = authorization();
  if (!permit) return { kind: "no-broker", why: "" };
  try {
    const response = await fetch(`/broker/send${isConfirmed ? "?confirmed" : ""}`, {
      method: "POST",
      headers: permit,
      body: bytes.slice(),
    });
    const { headers, status } = response;
    const broker = headers.get("Kwire-Broker");
    if (!broker) {
      forgetToken();
      return { kind: "no-broker", why: "Your link to the broker has expired. " };
    }
    if (status === 204) return { kind: "no-response", broker, text: "A Produce request with acks=0 has no response." };
    if (status === 409) return { kind: "confirm", broker, text: await response.text() };
    if (status !== 200)
      return { kind: headers.has("Kwire-Sent") ? "failed" : "not-sent", broker, text: await response.text() };
    const api = headers.get("Kwire-Api")!;
    const version = Number(headers.get("Kwire-Version"));
    const subject = { kind: "frame", api, version, direction: "response", sizePrefix: true } as const;
    return {
      kind: "response",
      broker,
      doc: { subject, bytes: new Uint8Array(await response.arrayBuffer()), locks: [] },
    };
  } catch {
    // Only a confirmed request can have changed something.
    const doubt = isConfirmed ? "The broker may have received the request, so check before you repeat it. " : "";
    return { kind: "no-broker", why: `The server has stopped. ${doubt}` };
  }
}
