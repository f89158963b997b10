import type { DiagnosisReport } from "../../../src/troubleshoot/diagnosis/index.ts";
import { authorization } from "../send/token.ts";

/** What to diagnose. An empty name means all. */
export interface Choice {
  topic: string;
  group: string;
  seconds: number;
}

/** The last line of the server's response. */
type Result = { report: DiagnosisReport } | { error: string };

const ROUTE = "/broker/diagnose";
/** The result if the response breaks off. Some browsers also break it off before a reload. */
export const STOPPED: Result = {
  error: "The server has stopped. Start kwire serve again, and open the link that it prints.",
};

/** Has `kwire serve` diagnose its cluster. It never rejects. */
export async function askCluster(choice: Choice, onProgress: (line: string) => void): Promise<Result> {
  try {
    const response = await fetch(ROUTE, {
      method: "POST",
      headers: { ...authorization() },
      body: JSON.stringify(choice),
    });
    if (!response.ok) return { error: await response.text() };
    let result: Result = STOPPED;
    for await (const line of linesOf(response)) {
      const message: Result | { progress: string } = JSON.parse(line);
      if ("progress" in message) onProgress(message.progress);
      else result = message;
    }
    return result;
  } catch {
    return STOPPED;
  }
}

/** Ends the diagnosis early. `askCluster` then returns what is known. */
export function stopAsking(): void {
  fetch(ROUTE, { method: "DELETE", headers: { ...authorization() } }).catch(() => {});
}

async function* linesOf({ body }: Response): AsyncGenerator<string> {
  const reader = body!.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    const lines = (rest + chunk.value).split("\n");
    rest = lines.pop()!;
    yield* lines;
  }
}
