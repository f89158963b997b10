// Marks the columns of the client and the broker that you choose, and fills in the version that they use.

import { toMinorRelease } from "../../../src/core/text/index.ts";
import { describeUse, type Versions } from "../lib/describe-use.ts";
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
const releases = [...client.options].map(({ value }) => value).reverse();
/** The client's and the broker's release, as the address names them. */
let names = readDefaults();

for (const [i, select] of [client, broker].entries())
  select.addEventListener("change", () => {
    history.replaceState(null, "", `#${names.with(i, select.value).join("-")}`);
    restore();
  });
response.addEventListener("input", () => void readResponse());
addEventListener("hashchange", restore);
response.value = keepWork("response", () => response.value) ?? response.value;
if (response.value) byId<HTMLDetailsElement>("paste").open = true;
restore();

function readDefaults(): string[] {
  return [client, broker].map((select) => select.querySelector<HTMLOptionElement>("[selected]")!.value);
}

/** Shows the releases of an address such as `#2.8-4.4`. A link to a part of the page keeps them. */
function restore(): void {
  const fragment = location.hash.slice(1);
  if (!byId(fragment)) names = readDefaults().map((name, i) => fragment.split("-")[i] || name);
  // An unknown release leaves its list empty.
  for (const [i, select] of [client, broker].entries()) select.value = toMinorRelease(names[i]!);
  compare();
}

function compare(): void {
  const unknown = names.find((name) => !releases.includes(toMinorRelease(name)));
  const columns = unknown ? [] : [client, broker].map(({ value }) => releases.indexOf(value) + BEFORE);
  let count = 0;
  for (const row of table.rows) {
    for (const [i, cell] of [...row.cells].entries()) {
      if (cell.getAttribute("scope") === "colgroup") continue;
      cell.classList.toggle("client", i === columns[0]);
      cell.classList.toggle("broker", i === columns[1]);
    }
    const use = row.querySelector(".use");
    if (!use) continue;
    const [ours, theirs] = columns.map((column) => versionsIn(row.cells[column]!));
    const text = unknown ? "" : describeUse(ours, theirs);
    use.textContent = text;
    use.classList.toggle("lost", text === "lost");
    if (text.startsWith("v")) count++;
  }
  const [title, text] = unknown
    ? [`Unknown Kafka release "${unknown}".`, "Choose one from the list."]
    : [`Client ${client.value}, broker ${broker.value}:`, `${count} APIs in common`];
  byId("meets").replaceChildren(make("b", {}, title), ` ${text}`);
  void readResponse();
}

function versionsIn({ textContent, dataset }: HTMLTableCellElement): Versions | undefined {
  return textContent ? { lowest: Number(dataset.l ?? 0), highest: Number(textContent) } : undefined;
}

async function readResponse(): Promise<void> {
  const text = response.value;
  const release = client.value;
  const answer = byId("answer");
  if (!text.trim() || !release) return answer.replaceChildren();
  const parts = await import("./pasted-response.ts")
    .then(({ meetResponse }) => meetResponse(release, text))
    .then(partsOf, () => [make("p", { className: "note" }, NOT_LOADED)]);
  if (response.value === text && client.value === release) answer.replaceChildren(...parts);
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
