import { defaultCatalog } from "../../core/catalog/index.ts";
import type { DecodedFrame } from "../../core/protocol/index.ts";

/** What a node knows about a connection. */
export interface NodeConnection {
  nodeId: number;
  port: number;
  clientPort: number;
  /** The next step of the login. `token` follows SaslHandshake v0. */
  login: "handshake" | "token" | "authenticate" | "done";
  /** When the login ends, in ms since 1970. */
  expiresAt: number;
  /** The requests that have arrived after the current one. */
  waitingCount: number;
  isOpen: boolean;
  /** It stays open, but gets no more responses. */
  isSilent?: true;
}

/** A value that Kafka refuses, however often the client sends it. */
export interface RefusedField {
  ruleId: string;
  /** Names the field and its value. */
  fact: string;
  errorCode: number;
  /** So far, a correct client could have sent it too. */
  mayBeRace?: boolean;
}

/** What a response tells a consumer about a partition. Without a commit, the offset is -1. */
export type GivenOffset =
  | { kind: "commit" | "end"; partition: string; offset: bigint }
  | { kind: "records"; partition: string; offset: bigint; lastOffset: bigint };

/** What a request asked about one partition or as a whole, and its result. */
export interface CallLine {
  partition: string | undefined;
  /** For a reader, like `result`. */
  request: string;
  result: string;
  /** 0 without an error. */
  errorCode: number;
  /** The offsets that the request or the result names. */
  offsets?: readonly (bigint | undefined)[];
  /** The batches that a Fetch returns. */
  batches?: readonly { baseOffset: bigint; lastOffset: bigint }[];
  /** Set if the line says what the client gets instead of a response. */
  ending?: "close" | "silence";
  /** Whether a fault keeps the result from the client. */
  isLost?: boolean;
}

/** One request, and what the cluster did with it. */
export class NodeCall {
  readonly connection: NodeConnection;
  readonly requestBytes: Uint8Array;
  readonly requestedAt: number = Date.now();
  /** Undefined if the catalogue lacks the API or version. */
  decoded: DecodedFrame | undefined;
  api = "A SASL token";
  version = 0;
  /** Why the cluster closed the connection without handling the request. */
  refusal: "api" | "version" | "malformed" | "no-login" | "expired" | undefined;
  refusedField: RefusedField | undefined;
  /** A field that Kafka refuses by default, but that a broker's settings can allow. */
  exceededLimit: RefusedField | undefined;
  /** The error for a request that is invalid in any state of the cluster, or 0. */
  validationError = 0;
  /** Set if the request has another version. */
  offeredVersions: string | undefined;
  readonly lines: CallLine[] = [];
  /** How the response is sent. With `half` and `close`, the connection ends. */
  delivery: "whole" | "byte-by-byte" | "half" | "close" | "none" = "whole";
  /** What the faults of a schedule did at this request. */
  readonly faults: string[] = [];
  /** The offsets that it has committed. */
  readonly commits: { partition: string; offset: bigint }[] = [];
  /** The commits, ends and records in its response. */
  readonly givenOffsets: GivenOffset[] = [];
  /** The assignment in a SyncGroup response. */
  assignment: Uint8Array | undefined;
  /** Whether a ConsumerGroupHeartbeat has all the fields for which Kafka repeats an assignment. */
  isFullHeartbeat = false;
  /** How long the node ignores the connection after the response. */
  throttleMs = 0;
  unknownTags: "header" | "body" | undefined;
  responseBytes: Uint8Array | undefined;
  respondedAt = 0;
  /** The size of its records, which the cluster keeps without compression. */
  inflatedBytes = 0;

  constructor(connection: NodeConnection, requestBytes: Uint8Array) {
    this.connection = connection;
    this.requestBytes = requestBytes;
  }

  get nodeId(): number {
    return this.connection.nodeId;
  }

  /** Notes the field for which the request is refused, and returns the error. */
  refuseField(field: RefusedField): number {
    this.refusedField ??= field;
    return field.errorCode;
  }

  /** Adds a line of the form `request → result`. An error replaces the result. */
  addLine(
    partition: string | undefined,
    request: string,
    errorCode: number | undefined,
    result = "OK",
    facts: Pick<CallLine, "offsets" | "batches" | "ending"> = {},
  ): void {
    const error = errorCode ? (defaultCatalog().findError(errorCode)?.name ?? `error ${errorCode}`) : undefined;
    this.lines.push({ partition, request, result: error ?? result, errorCode: errorCode ?? 0, ...facts });
  }
}
