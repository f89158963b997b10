import { escapeHtml } from "../../lib/html.ts";
import { byteLayoutHtml } from "../../message/byte-layout.ts";
import type { Exercise } from "./exercise.ts";
import { askedText, spaced } from "./numbers.ts";

/** As many as the stylesheet makes room for. */
const BYTES_PER_ROW = 24;

/** An exercise as HTML. The page's script shows the form and checks it; without a script, the answer can be opened. */
export function exerciseHtml(exercise: Exercise, inline: (text: string) => string): string {
  const { id, title, task, given, answer, fields, done } = exercise;
  const correlationId = answer.traced.leaves.find(({ path }) => path === "correlationId")?.node.value;
  const text = inline(task).replace("{ID}", () => `<b class="asked">${askedText(Number(correlationId))}</b>`);
  const rows = Math.max(2, Math.ceil(given.length / 2 / BYTES_PER_ROW) + 1);
  return `<section class="exercise" id="${id}" aria-labelledby="${id}-title" data-fields="${escapeHtml(JSON.stringify(fields))}">
<h3 id="${id}-title">${inline(title)}</h3><p>${text}</p>
<form hidden><label class="sr" for="${id}-bytes">Your bytes as hex</label><textarea id="${id}-bytes" rows="${rows}" spellcheck="false" autocomplete="off" autocapitalize="off" placeholder="00 00 00 …">${spaced(given)}</textarea>
<p><button class="button main">Check</button></p><div class="checked" role="status"></div><p class="done" hidden>${inline(done)}</p></form>
<details class="answer"><summary>Show a solution${correlationId === undefined ? "" : " with another correlation ID"}</summary>${byteLayoutHtml(answer.traced)}</details></section>`;
}
