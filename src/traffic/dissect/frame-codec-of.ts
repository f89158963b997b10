import { type Direction, defaultCatalog } from "../../core/catalog/index.ts";
import type { StructValue } from "../../core/layout/index.ts";
import { requests, responses } from "../../core/messages/index.ts";
import type { FrameCodec } from "../../core/wire/index.ts";

/** Returns the codec of an API that is only known at run time. */
export function frameCodecOf(apiKey: number, direction: Direction, version: number): FrameCodec<StructValue> {
  return Reflect.get(direction === "request" ? requests : responses, defaultCatalog().api(apiKey).name)(version);
}
