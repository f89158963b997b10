// Recognizes an input apart from the page, which stays usable meanwhile.
import type { ExpectedMessage } from "kafka-wire/internal/edit";
import { KwireError } from "kafka-wire/internal/error";
import { type Recognized, recognize } from "./recognition.ts";

/** What the page sends. */
export interface Question {
  input: string | Uint8Array;
  expected: ExpectedMessage;
}

/** What the page gets back: what the input is, or why it can't be read. */
export type Answer = { recognized: Recognized } | { error: string };

addEventListener("message", ({ data: { input, expected } }: MessageEvent<Question>) => {
  let answer: Answer;
  try {
    answer = { recognized: recognize(input, expected) };
  } catch (error) {
    if (!(error instanceof KwireError)) throw error;
    answer = { error: error.message };
  }
  postMessage(answer);
});
