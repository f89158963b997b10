import type { ApiName, Message, MessageName, VersionOf } from "../../core/messages/index.ts";
import type { Exchange } from "./exchange.ts";
import type { DissectedMessage } from "./message.ts";

type Leaf = null | undefined | boolean | number | bigint | string | Uint8Array;
type KeyOfAny<T> = T extends unknown ? keyof T : never;
type ValueOfAny<T, Key> = T extends unknown ? T[Key & keyof T] : never;

/** One type for all versions of a value. Fields that only some versions have are optional. */
type Merged<T, Inner = Exclude<T, Leaf>> =
  | Extract<T, Leaf>
  | ([Inner] extends [never]
      ? never
      : [Inner] extends [readonly unknown[]]
        ? Merged<Inner[number]>[]
        : { [Key in keyof Inner & string]: Merged<Inner[Key]> } & {
            [Key in Exclude<KeyOfAny<Inner>, keyof Inner>]?: Merged<ValueOfAny<Inner, Key>>;
          });

type AnyVersion<Name> = Name extends MessageName ? Merged<Message<Name, VersionOf<Name>>> : never;

/**
 * The values of a request and its response, in any version. Fields that only some versions have are optional. A message
 * is undefined if it is missing, truncated or malformed.
 */
export interface Bodies<Api extends ApiName> {
  request: AnyVersion<`${Api}Request`> | undefined;
  response: AnyVersion<`${Api}Response`> | undefined;
}

/** Returns the values of an exchange with their types. Both are undefined if it has another API. */
export function bodiesOf<Api extends ApiName>({ apiName, sent, received }: Exchange, api: Api): Bodies<Api> {
  const bodyOf = (message: DissectedMessage | undefined): unknown =>
    apiName === api && message?.isComplete && !message.isTooLarge ? message.value : undefined;
  return { request: bodyOf(sent), response: bodyOf(received) } as Bodies<Api>;
}
