import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import { type FrameCodec, type Input, requests } from "../../../../src/core/messages/index.ts";
import { dial } from "../../../troubleshoot/tap/sockets.ts";
import type { Message } from "./login-cases.ts";

/** Sends SASL messages and then a request on a new connection. Returns the first error's name, "closed" or "NONE". */
export async function logIn(address: string, mechanism: string, messages: readonly Message[]): Promise<string> {
  const socket = dial(address);
  const chunks = socket[Symbol.asyncIterator]();
  async function exchange<Request, Response>(
    codec: FrameCodec<Request> & { response: FrameCodec<Response> },
    body: NoInfer<Input<Request>>,
  ): Promise<Response | undefined> {
    socket.write(codec.encodeFrame({ correlationId: 1, clientId: "test" }, body));
    let bytes = Buffer.alloc(0);
    while (bytes.length < 4 || bytes.length < bytes.readInt32BE() + 4) {
      const { value, done } = await chunks.next();
      if (done) return undefined;
      bytes = Buffer.concat([bytes, value]);
    }
    return codec.response.decodeFrame(bytes).body;
  }
  try {
    await exchange(requests.SaslHandshake(1), { mechanism });
    let challenge = "";
    for (const message of messages) {
      const authBytes = Buffer.from(typeof message === "string" ? message : message(challenge));
      const response = await exchange(requests.SaslAuthenticate(2), { authBytes });
      if (!response) return "closed";
      if (response.errorCode !== 0) return defaultCatalog().findError(response.errorCode)!.name;
      challenge = Buffer.from(response.authBytes).toString();
    }
    return (await exchange(requests.DescribeCluster(0), {})) ? "NONE" : "closed";
  } finally {
    socket.destroy();
  }
}
