import { KwireError } from "../../core/error/index.ts";
import type { Input, RequestCodec } from "../../core/messages/index.ts";
import type { Channel } from "./channel.ts";

/**
 * Reads a response that kwire asked for by itself. It checks the size first, because decoded values take many times as much memory.
 * @throws KwireError `limit`
 */
export async function readSmall(channel: Channel, what: string, maxMiB = 1): Promise<Uint8Array> {
  const bytes = await channel.read();
  if (bytes.length <= maxMiB << 20) return bytes;
  throw new KwireError(`expected ${what} of at most ${maxMiB} MiB, got ${bytes.length} bytes`, {
    code: "limit",
    location: channel.address,
  });
}

/** Like `Channel.ask`, with the limit of {@link readSmall}. */
export async function askSmall<Request, Response>(
  channel: Channel,
  codec: RequestCodec<Request, Response>,
  body: Input<Request>,
  maxMiB?: number,
): Promise<Response> {
  const header = channel.nextHeader();
  await channel.write(codec.encodeFrame(header, body));
  const bytes = await readSmall(channel, "a response", maxMiB);
  return channel.decode(codec.response, header.correlationId, bytes);
}
