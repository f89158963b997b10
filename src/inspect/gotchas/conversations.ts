import { encodeUtf8 } from "../../core/wire/index.ts";
import { frame, written } from "./examples.ts";
import type { GotchaEntry } from "./gotcha.ts";
import { isPage } from "./shown.ts";

/** Gotchas about which response belongs to which request, and when the broker closes a connection. */
export const CONVERSATION_GOTCHAS: readonly GotchaEntry[] = [
  {
    id: "api-versions-fallback",
    title: "An unsupported ApiVersions version gets a v0 response",
    text: "Whatever version you sent, you get a v0 response with error 35 (UNSUPPORTED_VERSION) and the versions of ApiVersions that the broker supports. Brokers before 2.4 send an empty list instead: use v0. Read the error code first, then the whole response as v0, and ask again with a version from the range. If you read it as v3 or later, the array's count starts with `00`, and you get a null array.",
    rule: "ApiVersions/v0/",
    pages: ["ApiVersions/v0", "ApiVersions/v4", "ApiVersions/v5"],
    reach: "page",
    applies: (shown) => isPage(shown, "ApiVersions"),
    examples: () => [
      frame("Response to an ApiVersions request v99, from a broker that supports 0-5", "ApiVersions", "response", 0, {
        errorCode: 35,
        apiKeys: [{ apiKey: 18, minVersion: 0, maxVersion: 5 }],
      }),
    ],
  },
  {
    id: "client-software",
    title: "ClientSoftwareName can't be empty",
    text: "Name and version must start and end with a letter or digit, with only letters, digits, hyphens and dots in between. An empty string returns INVALID_REQUEST. The smallest sample for this API has empty strings, so a broker refuses it. Both fields are compact; client_id in the header is another field, and isn't.",
    rule: "errors/#INVALID_REQUEST",
    pages: ["ApiVersions/v3", "ApiVersions/v4"],
    reach: "page",
    applies: (shown) => isPage(shown, "ApiVersions", 3),
  },
  {
    id: "produce-announced",
    title: "Brokers list Produce versions that they don't support",
    text: "From Kafka 4.0, an ApiVersions response says that Produce starts at v0, although v0 to v2 were removed. This is for old clients that check the range and then send a newer version. If you send v0 to v2, the broker closes the connection.",
    rule: "ApiVersions/",
    pages: ["Produce/v2", "ApiVersions/v4"],
    reach: "page",
    applies: (shown) => isPage(shown, "Produce", 0, 2) || isPage(shown, "ApiVersions"),
  },
  {
    id: "acks-0",
    title: "Produce with acks 0 has no response",
    text: "The broker sends nothing at all. If the request fails, it closes the connection. Don't wait for a response and don't match the next one to this request, or you are off by one from then on.",
    rule: "gotchas/#response-order",
    pages: ["Produce/v9", "Produce/v13"],
    reach: "page",
    applies: (shown) => isPage(shown, "Produce"),
  },
  {
    id: "sasl-raw",
    title: "After SaslHandshake v0, tokens have no header",
    text: "In both directions, a token is an int32 size and the mechanism's bytes; after SaslHandshake v1, tokens are in SaslAuthenticate instead. If you read a token as a request, you get a random API key. If the name of a PLAIN user starts with u, you get `00 75`, which no API has. Normal requests follow once the login is complete.",
    rule: "SaslAuthenticate/",
    pages: ["SaslHandshake/v0", "SaslHandshake/v1", "SaslAuthenticate/v2"],
    reach: "page",
    applies: (shown) => isPage(shown, "SaslHandshake") || isPage(shown, "SaslAuthenticate"),
    examples: () => {
      const token = encodeUtf8("\0user\0secret");
      return [
        written("PLAIN for user, secret, after v0", (writer) => {
          writer.int32(token.length);
          writer.raw(token);
        }),
        frame("The same in SaslAuthenticate v0", "SaslAuthenticate", "request", 0, { authBytes: token }),
      ];
    },
  },
  {
    id: "response-order",
    title: "Responses come in the order of their requests",
    text: "A broker responds to the requests on one connection in order, which makes pipelining possible. If you don't get the correlation ID you expect, you have lost your place. You skipped a response, read one twice, or waited for one that never comes, as after Produce with acks 0. Kafka's client then says “Correlation id for response (9) does not match request (7)”.",
    rule: "headers/",
    pages: ["ResponseHeader/v1", "Produce/v9"],
    reach: "every",
    applies: ({ isApi, name }) => isApi || name === "ResponseHeader",
  },
  {
    id: "unknown-version",
    title: "If the broker doesn't support a version, it closes the connection",
    text: "You get no response and no error code, except for ApiVersions. The broker's log says “Received request for api with key 1 (Fetch) and unsupported version 99”. Kafka 3.5 to 3.9 say “Received request api key FETCH with version 99 which is not enabled”, older releases “Error getting request for apiKey: FETCH, apiVersion: 99”. Send ApiVersions first, then use only versions that both sides support.",
    rule: "gotchas/#api-versions-fallback",
    pages: ["Fetch/v3", "Produce/v2"],
    reach: "every",
    applies: ({ isApi, name }) => isApi && name !== "ApiVersions",
  },
];
