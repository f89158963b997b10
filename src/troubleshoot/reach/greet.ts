import { X509Certificate } from "node:crypto";
import { TLSSocket } from "node:tls";
import { KwireError } from "../../core/error/index.ts";
import { type ApiVersionsBody, Channel, openWithVersions } from "../../live/client/index.ts";
import { type ConnectProgress, connect, type TlsSettings } from "../../live/net/index.ts";
import type { Endpoint } from "../../traffic/capture/index.ts";
import type { DialStep } from "./obstacle.ts";

/** All brokers respond at the same time. */
const MAX_MIB_EACH = 1;

/** What the steps up to ApiVersions showed. */
export type Greeting = Greeted | NotGreeted;

interface TlsFacts {
  /** Such as `TLS 1.3`, if the handshake worked. */
  tlsVersion: string | undefined;
  /** The peer's certificate, and then its issuers. */
  chain: X509Certificate[];
  /** Why the certificate isn't valid, if `insecure` let it pass. */
  certificateCode: string | undefined;
  /** Whether the listener asked for a client certificate. */
  wantsCertificate?: boolean;
}

/** A connection to something that speaks Kafka. */
export interface Greeted extends TlsFacts {
  channel: Channel;
  versions: ApiVersionsBody;
}

/** The step that failed. */
export interface NotGreeted extends TlsFacts {
  channel: undefined;
  step: DialStep;
  error: KwireError;
  /** The code of the socket's error, or empty. */
  code: string;
}

/** Opens the connections of one try, and closes them at its end or at an abort. It sends no credentials. */
export class Greeter {
  readonly endpoint: Endpoint;
  readonly #options: { clientId: string; timeoutMs: number; signal: AbortSignal };
  readonly #channels = new Set<Channel>();

  constructor(endpoint: Endpoint, options: { clientId: string; timeoutMs: number; signal: AbortSignal }) {
    this.endpoint = endpoint;
    this.#options = options;
    options.signal.addEventListener("abort", this.close);
  }

  /** Connects, and sends ApiVersions. After an abort, it connects to nothing. */
  async greet(tls: TlsSettings | undefined): Promise<Greeting> {
    const { signal } = this.#options;
    const progress: ConnectProgress = { step: "name", chain: [] };
    const facts: TlsFacts = { tlsVersion: undefined, chain: [], certificateCode: undefined };
    const chain = (): X509Certificate[] => progress.chain.map((der) => new X509Certificate(der));
    let channel: Channel | undefined;
    const open = async (): Promise<Channel> => {
      checkAbort(signal);
      const socket = await connect(this.endpoint, { ...this.#options, tls, progress });
      channel = new Channel(socket, this.endpoint.text, this.#options);
      this.#channels.add(channel);
      checkAbort(signal);
      if (socket instanceof TLSSocket) {
        facts.tlsVersion = socket.getProtocol()?.replace("v", " ");
        facts.certificateCode = socket.authorized ? undefined : String(socket.authorizationError);
        // A client only learns the server's signature algorithms from a CertificateRequest.
        facts.wantsCertificate = socket.getSharedSigalgs().length > 0;
      }
      channel.limitResponses(MAX_MIB_EACH);
      return channel;
    };
    try {
      const opened = await openWithVersions(open);
      return { ...facts, chain: chain(), channel: opened.channel, versions: opened.body };
    } catch (error) {
      if (!(error instanceof KwireError)) throw error;
      channel?.close();
      const step = channel ? "versions" : progress.step;
      return { ...facts, chain: chain(), channel: undefined, step, error, code: codeOf(error) };
    }
  }

  /** Hands a connection over, so that `close` leaves it open. */
  release(channel: Channel): void {
    this.#channels.delete(channel);
    channel.limitResponses();
  }

  /** Closes the connections. Whatever waits for a response then fails. */
  readonly close = (): void => {
    this.#options.signal.removeEventListener("abort", this.close);
    for (const channel of this.#channels) channel.close();
  };

  [Symbol.dispose](): void {
    this.close();
  }
}

function checkAbort(signal: AbortSignal): void {
  if (signal.aborted) throw new KwireError("stopped", { code: "usage" });
}

function codeOf({ cause }: Error): string {
  return String((cause as NodeJS.ErrnoException | undefined)?.code ?? "");
}
