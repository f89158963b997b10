// Marks the columns of the client and the broker that you choose, and fills in the version that they use.

import { make } from "../workbench/dom.ts";
import { keepWork } from "./kept-work.ts";
import { NOT_LOADED } from "./not-loaded.ts";
import type { Met } from "./pasted-response.ts";

const byId = <T extends HTMLElement>(id: string): T => document.getElementById(id) as T;
const client = byId<HTMLSelectElement>("client");
const broker = byId<HTMLSelectElement>("broker");
const response = byId<HTMLTextAreaElement>("response");
const table = document.querySelector<HTMLTableElement>(".releases")!;
/** Columns before the first release. */
const BEFORE = 2;

for (const select of [client, broker])
  select.addEventListener("change", () => {
    history.replaceState(null, "", `#${nameOf(client)}-${nameOf(broker)}`);
    compare();
  });
response.addEventListener("input", () => void readResponse());
addEventListener("hashchange", restore);
response.value = keepWork("response", () => response.value) ?? response.value;
if (response.value) byId<HTMLDetailsElement>("paste").open = true;
restore();

function nameOf(select: HTMLSelectElement): string {
  return select.selectedOptions[0]!.text.replace("Kafka ", "");
}

/** `#2.8-4.4`. */
function restore(): void {
  const names = location.hash.slice(1).split("-");
  for (const [i, select] of [client, broker].entries()) {
    const option = [...select.options].find(({ text }) => text === `Kafka ${names[i]}`);
    if (option) select.value = option.value;
  }
  compare();
}

function compare(): void {
  const columns = [client, broker].map((select) => Number(select.value) + BEFORE) as [number, number];
  let count = 0;
  for (const row of table.rows) {
    if (row.cells.length < client.options.length) continue;
    for (const [i, cell] of [...row.cells].entries()) {
      cell.classList.toggle("client", i === columns[0]);
      cell.classList.toggle("broker", i === columns[1]);
    }
    const use = row.querySelector(".use");
    if (!use) continue;
    const [a, b] = columns.map((column) => rangeIn(row.cells[column]!)) as [Range, Range];
    const highest = Math.min(a.highest, b.highest);
    const isShared = highest >= Math.max(a.lowest, b.lowest);
    use.textContent = isShared ? `v${highest}` : "none";
    if (isShared) count++;
  }
  const title = document.createElement("b");
  title.textContent = `Client ${nameOf(client)}, broker ${nameOf(broker)}:`;
  byId("meets").replaceChildren(title, ` ${count} APIs in common`);
  void readResponse();
}

interface Range {
  lowest: number;
  highest: number;
}

/** The versions in a cell. An empty one has none. */
function rangeIn({ textContent, dataset }: HTMLTableCellElement): Range {
  return { lowest: Number(dataset.l ?? 0), highest: textContent ? Number(textContent) : -1 };
}

async function readResponse(): Promise<void> {
  const text = response.value;
  const release = nameOf(client);
  const answer = byId("answer");
  if (!text.trim()) return answer.replaceChildren();
  const parts = await import("./pasted-response.ts")
    .then(({ meetResponse }) => meetResponse(release, text))
    .then(partsOf, () => [make("p", { className: "note" }, NOT_LOADED)]);
  if (response.value === text && nameOf(client) === release) answer.replaceChildren(...parts);
}

/** A damaged response can have a warning for every second byte. */
const MAX_DETAILS = 20;

function partsOf({ texts, title, rows, groups }: Met): HTMLElement[] {
  const parts = texts.map(({ title, details }) => {
    const note = make("div", { className: "note" }, make("p", {}, title));
    const more = details.length - MAX_DETAILS;
    const shown = more > 0 ? [...details.slice(0, MAX_DETAILS), `and ${more} more`] : details;
    if (shown.length > 0) note.append(make("ul", {}, ...shown.map((detail) => make("li", {}, detail))));
    return note;
  });
  if (title) parts.push(make("h2", {}, title));
  if (rows.length > 0) {
    const body = rows.map(({ name, href, version, range }) => {
      const link = href ? make("a", { href }, name) : name;
      return make("tr", {}, make("th", {}, link), make("td", {}, version), make("td", {}, range));
    });
    const heads = ["API", "Use", "This server"].map((text) => make("th", {}, text));
    parts.push(make("table", {}, make("thead", {}, make("tr", {}, ...heads)), make("tbody", {}, ...body)));
  }
  for (const { title, names } of groups) parts.push(make("p", {}, make("b", {}, `${title}: `), names.join(", ")));
  return parts;
}
