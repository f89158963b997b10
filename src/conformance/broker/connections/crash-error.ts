import { KwireError } from "../../../core/error/index.ts";
import { type Outgoing, requestName } from "../../../live/client/index.ts";

/** A broker closed the connection instead of responding, and then refused a new one. */
export class CrashError extends KwireError {
  readonly address: string;
  /** The frame that it didn't respond to. */
  readonly request: Uint8Array;

  constructor(address: string, request: Outgoing, cause: unknown) {
    const reason = `the broker closed the connection after ${requestName(request)}, and no longer accepts connections`;
    super(reason, { code: "invalid-value", location: address, cause });
    this.address = address;
    this.request = request.bytes;
  }
}
