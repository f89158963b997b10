import { escapeHtml } from "../../lib/html.ts";
import { digitsHtml } from "../../message/digits.ts";
import { keepWork } from "../../scripts/kept-work.ts";
import { check, type Marking, type Piece } from "./check.ts";
import type { Field } from "./field.ts";
import { askedText, fixed, hexBytes, hexOf, spaced } from "./numbers.ts";

/** Shows the forms of a page's exercises, and checks what readers write into them. */
export function startExercises(root: ParentNode): void {
  for (const section of root.querySelectorAll<HTMLElement>(".exercise")) start(section);
}

function start(section: HTMLElement): void {
  const form = section.querySelector("form")!;
  const input = form.querySelector("textarea")!;
  const output = form.querySelector<HTMLElement>(".checked")!;
  const done = form.querySelector<HTMLElement>(".done")!;
  /** The hex that the verdict is about. The reader may have typed on since. */
  let checked: string | undefined;
  const kept = keepWork(section.id, () => ({ id, text: input.value, checked }));
  const id: number = kept?.id ?? 256 + Math.floor(Math.random() * 65000);
  const fields = withOwnId(JSON.parse(section.dataset.fields!) as Field[], section.querySelector(".asked"), id);
  if (kept?.text) input.value = kept.text;
  form.hidden = false;
  const showVerdict = (hex: string): Marking | undefined => {
    checked = hex;
    const problem = problemWith(hex);
    if (problem !== undefined) {
      output.innerHTML = `<p>${problem}</p>`;
      done.hidden = true;
      return undefined;
    }
    const bytes = hexBytes(hex);
    const marking = check(fields, bytes);
    output.innerHTML = verdictHtml(marking, bytes);
    done.hidden = marking.kind !== "right";
    return marking;
  };
  if (kept?.checked !== undefined) showVerdict(kept.checked);
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    const hex = input.value.replace(/0x|[\s,:]/gi, "");
    const marking = showVerdict(hex);
    if (marking) input.value = spaced(hex);
    // The wrong bytes are selected, so that the reader can type over them.
    if (marking?.kind === "wrong") {
      input.focus();
      input.setSelectionRange(3 * marking.start, Math.max(3 * marking.start, 3 * marking.end - 1));
    }
  });
  input.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || event.shiftKey) return;
    event.preventDefault();
    form.requestSubmit();
  });
}

/** Why a text isn't bytes. */
function problemWith(hex: string): string | undefined {
  if (hex === "") return "Write the first bytes as hex.";
  const [wrong] = /[^0-9a-f]/i.exec(hex) ?? [];
  if (wrong !== undefined) return `“${escapeHtml(wrong)}” isn't hex. Each byte has two digits, 0 to 9 or a to f.`;
  return hex.length % 2 === 1 ? "A digit is missing. Each byte has two." : undefined;
}

/** Asks for another correlation ID than the solution has, so that nobody can copy it. */
function withOwnId(fields: readonly Field[], asked: Element | null, id: number): readonly Field[] {
  if (!asked) return fields;
  asked.textContent = askedText(id);
  const hex = hexOf(fixed(id, 4));
  return fields.map((field) => {
    if (field.name !== "correlation ID") return field;
    const why = field.why ?? `The correlation ID should be ${id}. It takes four bytes, the highest first.`;
    return { ...field, hex, why };
  });
}

/** Fields before a mistake that are shown with it. */
const SHOWN = 3;

function verdictHtml(marking: Marking, bytes: readonly number[]): string {
  const { kind, text, pieces, start, end, expected } = marking;
  const chip = (from: number, to: number, { region, name }: Piece["field"]): string =>
    `<li>${chipHtml(bytes.slice(from, to), region)}<span>${escapeHtml(name)}</span></li>`;
  if (kind === "right") {
    const all = pieces.map((piece) => chip(piece.start, piece.end, piece.field));
    return `<p><b>Right.</b> All ${bytes.length} bytes.</p><ul class="fix">${all.join("")}</ul>`;
  }
  const before = pieces.slice(-SHOWN).map((piece) => chip(piece.start, piece.end, piece.field));
  if (kind === "incomplete") return `<p>${escapeHtml(text)}</p><ul class="fix">${before.join("")}</ul>`;
  const yours =
    end > start
      ? `<li class="bad">${chipHtml(bytes.slice(start, end), "bad")}<span>${expected?.length === 0 ? "remove" : "yours"}</span></li>`
      : "";
  const belongs = expected?.length ? `<li class="put">${chipHtml(expected, "")}<span>belongs here</span></li>` : "";
  const place = `Byte ${start}${end > start + 1 ? ` to ${end - 1}` : ""}`;
  return `<p><b>${place}:</b> ${escapeHtml(text)}</p><ul class="fix">${before.join("")}${yours}${belongs}</ul>`;
}

function chipHtml(bytes: readonly number[], region: string): string {
  return `<code class="f ${region}">${digitsHtml(Uint8Array.from(bytes))}</code>`;
}
