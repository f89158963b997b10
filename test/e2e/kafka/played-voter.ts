import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { Conversation } from "../../../src/core/conversation/index.ts";
import type { StructValue } from "../../../src/core/layout/index.ts";
import { decodeFrame, encodeFrame } from "../../../src/core/protocol/index.ts";

const catalog = defaultCatalog();
const VERSIONS = { Vote: 2, BeginQuorumEpoch: 1, Fetch: 17 };
const apiKeys = Object.entries(VERSIONS).map(([name, maxVersion]) => ({
  apiKey: catalog.api(name).apiKey,
  maxVersion,
}));

/** A request of the controller that waits for its response. */
interface WaitingRequest {
  apiName: string;
  /** Its only partition. */
  partition: StructValue;
  respond(body: StructValue): void;
}

/** A voter that a test plays. It only responds to ApiVersions by itself. */
export class PlayedVoter {
  /** The requests about the metadata log that the test hasn't taken yet, oldest first. */
  readonly waiting: WaitingRequest[] = [];
  readonly #server = createServer((socket) => this.#serve(socket));

  /** Listens on a free port, and returns it. */
  async listen(): Promise<number> {
    await once(this.#server.listen(0, "127.0.0.1"), "listening");
    return (this.#server.address() as AddressInfo).port;
  }

  close(): void {
    this.#server.close();
  }

  #serve(socket: Socket): void {
    const conversation = new Conversation({ apis: catalog, onFault: "search" });
    // The controller gets killed.
    socket.on("error", () => socket.destroy());
    socket.on("data", (chunk: Buffer) => {
      for (const piece of conversation.push("request", chunk)) {
        if (piece.kind !== "request") continue;
        const { apiKey, apiVersion: version, correlationId } = piece.request;
        const api = catalog.findApi(apiKey)!;
        const respond = (body: StructValue): void => {
          socket.write(encodeFrame(catalog, { api, direction: "response", version, header: { correlationId }, body }));
        };
        if (api.name === "ApiVersions") respond({ apiKeys });
        else {
          const [topic] = decodeFrame(catalog, api, "request", version, piece.bytes).body.topics as StructValue[];
          this.waiting.push({ apiName: api.name, partition: (topic!.partitions as StructValue[])[0]!, respond });
        }
      }
    });
  }
}
