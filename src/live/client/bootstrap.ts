import { KwireError } from "../../core/error/index.ts";
import { requests } from "../../core/messages/index.ts";
import type { Endpoint } from "../../traffic/capture/index.ts";
import type { Channel } from "./channel.ts";

/** The error for a list names this many of its addresses. */
const MAX_NAMED = 5;

/**
 * Returns the first address that responds to ApiVersions: a proxy in front of a dead broker still accepts connections.
 * If none responds, it returns the first that accepts one.
 * @param open connects without a login
 * @throws KwireError if none can be reached
 */
export async function findLiveBroker(
  endpoints: readonly Endpoint[],
  open: (endpoint: Endpoint) => Promise<Channel>,
): Promise<Endpoint> {
  const errors: KwireError[] = [];
  let accepting: Endpoint | undefined;
  for (const endpoint of endpoints) {
    try {
      using channel = await open(endpoint);
      accepting ??= endpoint;
      await channel.write(requests.ApiVersions(0).encodeFrame(channel.nextHeader(), {}));
      await channel.read();
      return endpoint;
    } catch (error) {
      if (!(error instanceof KwireError)) throw error;
      errors.push(error);
    }
  }
  if (accepting) return accepting;
  const reasons = errors.slice(0, MAX_NAMED).map(({ message }) => message);
  if (errors.length > MAX_NAMED) reasons.push(`${errors.length - MAX_NAMED} more failed`);
  throw new KwireError(reasons.join("; "), { code: "invalid-value", cause: errors[0] });
}
