import { toHex } from "../../../src/core/wire/index.ts";
import { readingOf } from "../../../src/inspect/render/index.ts";
import { fence, joinParagraphs, markdownTable } from "../lib/markdown.ts";
import type { Exercise } from "./exercise/exercise.ts";
import { spaced } from "./exercise/numbers.ts";
import { fieldAt } from "./fields.ts";
import type { Arrow, Cell, Ends, Excerpt, Fault, Guide, Part, Talk } from "./guide.ts";
import { ROOT } from "./html.ts";
import { inlineMarkdown } from "./inline.ts";

const inline = (text: string): string => inlineMarkdown(text, ROOT);

/** Writes a guide as Markdown, for the file next to its page. */
export function guideMarkdown({ title, lead, parts, ends }: Guide): string {
  return `${joinParagraphs(
    `# ${title}`,
    lead.map(inline),
    parts.map((part) => writePart(part, ends)),
  )}\n`;
}

function writePart(part: Part, ends: Ends): string {
  const writeBlocks = (blocks: readonly Part[]): string[] => blocks.map((block) => writePart(block, ends));
  switch (part.kind) {
    case "chapter":
      return joinParagraphs(`## ${inline(part.title)}`, inline(part.text), writeBlocks(part.blocks));
    case "talk":
      return joinParagraphs(introduceMessage(part, ends), writeSteps(part), inline(part.after ?? ""));
    case "excerpt":
      return joinParagraphs(introduceMessage(part, ends), writeFields(part), part.texts.map(inline));
    case "faults":
      return joinParagraphs(`### ${inline(part.title)}`, part.faults.map(writeFault));
    case "exercise":
      return writeExercise(part);
    case "text":
      return inline(part.text);
    case "code":
      return fence(part.language, part.text);
    case "table":
      return writeTable(part.head ?? [], part.rows);
    case "codes": {
      const rows = part.rows.map((row) => row.map(String));
      return joinParagraphs(inline(part.title), writeTable([], rows));
    }
    case "names":
      return part.rows.map(([name, text, place]) => `${place ? "  " : ""}- \`${name}\`: ${inline(text)}`).join("\n");
    case "time": {
      // Markdown has no cells that span columns.
      const rows = part.rows.map(([who, ...spans]) => [
        who,
        ...spans.flatMap(([length, text]) => Array.from({ length }, (_, i) => (i > 0 && text ? "(continued)" : text))),
      ]);
      return joinParagraphs(part.label, writeTable([], rows));
    }
    case "sequence":
      return part.rows.map((row, i) => `${i + 1}. ${writeEvent(row, part.nodes)}`).join("\n");
    case "pair":
      return joinParagraphs(writeBlocks(part.blocks), part.texts.map(inline));
  }
}

function introduceMessage({ title, message, ends }: Talk | Excerpt, guideEnds: Ends): string {
  const { traced, direction, subject, says, what } = message;
  const way = what ?? (ends ?? guideEnds).join(direction === "request" ? " → " : " ← ");
  const name = subject?.kind === "frame" ? `${subject.api} ${direction} v${subject.version}, ` : "";
  return `### ${inline(title)}\n\n${inline(way)}: ${says ?? `${name}${traced.bytes.length} bytes`}`;
}

function writeSteps({ message: { traced }, steps }: Talk): string {
  const leaves = [...traced.leaves];
  const items = steps.map(([count, title, value, text]) => {
    const fields = leaves.splice(0, count);
    const bytes = traced.bytes.subarray(fields[0]?.node.start ?? 0, fields.at(-1)?.node.end ?? 0);
    const name = `**${inline(title)}**${value && `: ${inline(value)}`}.`;
    return ["-", writeBytes(bytes), name, inline(text)].filter(Boolean).join(" ");
  });
  return items.join("\n");
}

function writeFields({ message: { traced }, fields }: Excerpt): string {
  const items = fields.map((path) => {
    const { node } = fieldAt(traced, path);
    const [name, value] = readingOf(node, traced.parents.get(node));
    return `- ${writeBytes(traced.bytes.subarray(node.start, node.end))} **${name}**${value && `: ${value}`}`;
  });
  return items.join("\n");
}

function writeFault({ title, prints, bytes, text }: Fault): string {
  const marks = { bad: " (wrong)", put: " (correct)" };
  return joinParagraphs(
    `#### ${inline(title)}`,
    prints.map(([program, line]) => joinParagraphs(program, fence("text", line))),
    bytes.map((chip) => `- ${writeBytes(chip.bytes)} ${chip.label}${chip.mark ? marks[chip.mark] : ""}`).join("\n"),
    inline(text),
  );
}

function writeExercise({ title, task, given, answer: { traced }, done }: Exercise): string {
  const correlationId = traced.leaves.find(({ path }) => path === "correlationId")?.node.value;
  return joinParagraphs(
    `### Exercise: ${inline(title)}`,
    inline(task).replace("{ID}", String(correlationId)),
    given && `\`${spaced(given)}\``,
    `Solution: ${writeBytes(traced.bytes)}`,
    inline(done),
  );
}

function writeEvent(event: Arrow | string, nodes: readonly string[]): string {
  if (typeof event === "string") return inline(event);
  const [from, to, , text] = event;
  return `${nodes[from - 1]} → ${nodes[to - 1]}: ${inline(text)}`;
}

function writeTable(headings: readonly string[], rows: readonly (readonly Cell[])[]): string {
  const cells = rows.map((row) => row.map(writeCell));
  return markdownTable(headings.map(inline), cells);
}

function writeCell(cell: Cell): string {
  if (typeof cell === "string") return inline(cell);
  return "bytes" in cell ? writeBytes(cell.bytes) : cell.map(writeCell).join(" ");
}

function writeBytes(bytes: Uint8Array): string {
  return bytes.length === 0 ? "" : `\`${spaced(toHex(bytes))}\``;
}
