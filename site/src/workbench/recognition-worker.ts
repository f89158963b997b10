// Recognizes an input apart from the page, which stays usable meanwhile.
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { KwireError } from "../../../src/core/error/index.ts";
import type { ExpectedMessage } from "../../../src/inspect/edit/index.ts";
import { type Recognized, recognize } from "./recognition.ts";

/** What the page sends. */
export interface Question {
  input: string | Uint8Array;
  expected: ExpectedMessage;
}

/** What the page gets back: what the input is, or why it can't be read. */
export type Answer = { recognized: Recognized } | { error: string };

addEventListener("message", async ({ data: question }: MessageEvent<Question>) => {
  let answer: Answer;
  try {
    answer = { recognized: await recognizeWithCodecs(question) };
  } catch (error) {
    // A rejected promise wouldn't reach the page, which would wait forever.
    if (!(error instanceof KwireError)) return reportError(error);
    answer = { error: error.message };
  }
  postMessage(answer);
});

/** Few inputs have compressed records, so a codec is only downloaded for an input that needs it. */
async function recognizeWithCodecs({ input, expected }: Question): Promise<Recognized> {
  const recognized = recognize(input, expected);
  const opinions = [...recognized.opinions, ...recognized.frames.map(({ opinion }) => opinion)];
  const missing = new Set(opinions.flatMap(({ missingCodecs }) => missingCodecs));
  if (missing.size === 0) return recognized;
  await Promise.allSettled([...missing].map((type) => loadCodecs(type)));
  return recognize(input, expected);
}
