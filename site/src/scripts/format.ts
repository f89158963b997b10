// The page of a format: its fields light up and explain themselves.
import { messagesOf } from "./fields.ts";
import { startSplits } from "./split.ts";

startSplits(messagesOf(document));
