import type { Int64As } from "../codec/index.ts";
import type { MessageTypes } from "./message-types.ts";

/** The type of int64 values. */
type Int64Of<As extends Int64As> = As extends "number" ? number : bigint;

/** The name of any message: `FetchRequest`, `RegisterBrokerRecord`. */
export type MessageName = keyof MessageTypes<bigint>;

/** The versions of a message. */
export type VersionOf<Name extends MessageName> = keyof MessageTypes<bigint>[Name] & number;

/** The body of a message at a version. If there are several versions, the compiler knows the fields that they share. */
export type Message<
  Name extends MessageName,
  Version extends VersionOf<Name>,
  As extends Int64As = "bigint",
> = MessageTypes<Int64Of<As>>[Name][Version & keyof MessageTypes<Int64Of<As>>[Name]];

type ByApi<Kind extends "Request" | "Response", As extends Int64As> = {
  [Name in MessageName as Name extends `${infer Api}${Kind}` ? Api : never]: MessageTypes<Int64Of<As>>[Name];
};

/** The bodies of all requests, by API and version. */
interface RequestBodies<As extends Int64As> extends ByApi<"Request", As> {}
/** The bodies of all responses, by API and version. */
interface ResponseBodies<As extends Int64As> extends ByApi<"Response", As> {}

/** The name of an API: `Fetch`. */
export type ApiName = { [Api in keyof RequestBodies<"bigint">]: Api }[keyof RequestBodies<"bigint">];

/** A lookup, because the compiler's errors then list the versions instead of naming a type. */
type ApiVersions = { [Api in ApiName]: keyof RequestBodies<"bigint">[Api] & number };

/** The versions of an API. */
export type VersionsOf<Api extends ApiName> = ApiVersions[Api];

/** The body of a request. */
export type RequestBody<Api extends ApiName, Version, As extends Int64As> = RequestBodies<As>[Api][Version &
  keyof RequestBodies<As>[Api]];

/** The body of a response. */
export type ResponseBody<Api extends ApiName, Version, As extends Int64As> = ResponseBodies<As>[Api][Version &
  keyof ResponseBodies<As>[Api]];

type Below<Version, Counted extends number[] = []> = Counted["length"] extends Version
  ? Counted[number]
  : Below<Version, [...Counted, Counted["length"]]>;

/** The versions of an API from `First` to `Last`, both included. */
export type Between<Api extends ApiName, First, Last> = Exclude<
  Extract<VersionsOf<Api>, Below<Last> | Last>,
  Below<First>
>;
