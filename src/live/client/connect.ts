import { checkKeys, KwireError } from "../../core/error/index.ts";
import type { ElementLimit, Input, RequestCodec } from "../../core/messages/index.ts";
import { type ApiVersionsBody, openWithVersions } from "./ask-versions.ts";
import { checkCorrelation, type Outgoing, outgoingOf } from "./outgoing.ts";
import { checkReadOnly } from "./read-only.ts";
import { type BrokerOptions, openChannel, targetOf } from "./target.ts";

/** A connection to one broker. Requests take turns. It doesn't retry or connect again. */
export interface BrokerConnection extends AsyncDisposable {
  /** The broker's ApiVersions response. Pass it to `negotiate` to choose versions. */
  readonly apiVersions: ApiVersionsBody;
  /**
   * Sends a request and returns the body of its response. Error codes in it aren't thrown.
   * @throws KwireError `usage` if the request needs the option `write`, or has no response; `limit` if the response
   * exceeds `maxElements`
   */
  send<Request, Response>(
    codec: RequestCodec<Request, Response>,
    body: NoInfer<Input<Request>>,
    options?: ElementLimit,
  ): Promise<Response>;
  /** Sends one frame with its size, and returns that of the response. A Produce request with acks=0 has none. */
  sendFrame(frame: Uint8Array): Promise<Uint8Array | undefined>;
  /** Closes the connection. Requests that still wait fail. */
  close(): Promise<void>;
}

/**
 * Connects to a broker, logs in and asks for its versions.
 *
 *     const broker = await connect({ to: "localhost:9092" });
 *     const { topics } = await broker.send(requests.Metadata(12), { topics: null });
 *     await broker.close();
 *
 * @throws KwireError with the cause in one line
 */
export async function connect(options: BrokerOptions): Promise<BrokerConnection> {
  // A misspelled `tls` would send the password in plaintext.
  checkKeys(options, [
    "to",
    "configFile",
    "profile",
    "configSection",
    "jaasFile",
    "tls",
    "sasl",
    "write",
    "clientId",
    "timeoutMs",
  ]);
  const target = targetOf(options);
  const { channel, body: apiVersions } = await openWithVersions(() => openChannel(target));
  const close = async (): Promise<void> => channel.close();
  let turn: Promise<unknown> = Promise.resolve();
  const transmit = (request: Outgoing): Promise<Uint8Array | undefined> => {
    if (!target.write) checkReadOnly([request], "connect with write: true");
    const result = turn.then(async () => {
      await channel.write(request.bytes);
      if (!request.hasResponse) return void (await channel.flush());
      const response = await channel.read();
      checkCorrelation(request, response, channel.address);
      return response;
    });
    // After an error, the next response could belong to any request.
    turn = result.catch(close);
    return result;
  };
  return {
    apiVersions,
    async send(codec, body, limit) {
      const request = outgoingOf(codec.encodeFrame(channel.nextHeader(), body));
      if (!request.hasResponse) throw new KwireError("acks=0 has no response: use sendFrame", { code: "usage" });
      return channel.decode(codec.response, request.correlationId!, (await transmit(request))!, limit);
    },
    // The copy can't change between the check and its turn.
    sendFrame: async (frame) => transmit(outgoingOf(Uint8Array.from(frame))),
    close,
    [Symbol.asyncDispose]: close,
  };
}
