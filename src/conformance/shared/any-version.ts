import type { Message, MessageName, VersionOf } from "../../core/messages/index.ts";

type Leaf = string | number | bigint | boolean | Uint8Array | null | undefined;
type KeyOfAny<Union> = Union extends unknown ? keyof Union : never;
type ValueInAny<Union, Key> = Union extends unknown ? Union[Key & keyof Union] : never;

/** Makes one type of all versions of a value. A field that only some versions have is optional. */
type Merged<Union> = [Union] extends [Leaf] ? Union : MergedParts<NonNullable<Union>> | Extract<Union, null>;
type MergedParts<Union> = [Union] extends [readonly unknown[]]
  ? Merged<Union[number]>[]
  : { [Key in keyof Union & string]: Merged<Union[Key]> } & {
      [Key in Exclude<KeyOfAny<Union>, keyof Union>]?: Merged<ValueInAny<Union, Key>>;
    };

type Optional<T, Int64> = T extends bigint
  ? Int64
  : T extends Leaf
    ? T
    : T extends (infer Element)[]
      ? Optional<Element, Int64>[]
      : { [Key in keyof T]?: Optional<T[Key], Int64> | undefined };

/** A body that was read, in any version. */
export type DecodedBody<Name extends MessageName> = Merged<Message<Name, VersionOf<Name>>>;

/** A body to write, with the fields of any version. */
export type BodyToSend<Name extends MessageName, Int64 = bigint | number> = Optional<DecodedBody<Name>, Int64>;
