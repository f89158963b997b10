import { groupsByKey } from "../../../src/core/collections/index.ts";
import { headlineOf } from "../troubleshoot/headline.ts";
import type { Opinion } from "../workbench/recognition.ts";
import type { Entry, Kind } from "./entry.ts";
import { createFind, createNameFind, findPages, isToDecode } from "./find.ts";
import { shorten } from "./sentences.ts";
import { listTerms } from "./terms.ts";
import { findResults } from "./with-situations.ts";

const SHOWN = 10;
/** Of one kind, so that other kinds are seen too. */
const SHOWN_ALIKE = 4;
const INVITATION = "Paste an error or a whole log to get its cause and fix.";

/** Returns the groups of options for a text, and their number in words. The opinions are the recognizer's on that text. */
export type Search = (text: string, opinions?: readonly Opinion[]) => { groups: HTMLElement[]; count: string };

/**
 * Prepares the results for the time in which only the names are known. It never says that nothing was found.
 * @param status says why results are missing
 */
export function createNameSearch(names: readonly Entry[], status: string): Search {
  const find = createNameFind(names);
  return (text) => ({
    groups: groupsOf(varied(isToDecode(text) ? findPages(names, text) : find(text)), text),
    count: text.trim() === "" ? INVITATION : status,
  });
}

/** Prepares the results of the search dialog. */
export async function createSearch(entries: readonly Entry[]): Promise<Search> {
  const find = await createFind(entries);
  return (text, allOpinions = []) => {
    if (text.trim() === "") return { groups: [], count: INVITATION };
    const { found, isPasted, opinions } = findResults(entries, find, text, allOpinions);
    const [first] = opinions;
    const lead = first && hasLead(first) && textOption("Your text", headlineOf(first), text, "troubleshoot/");
    if (found.length === 0) {
      if (lead) return { groups: [lead], count: "" };
      const decode = isPasted
        ? textOption("Workbench", "Decode this", text, "workbench/")
        : textOption("No results", "Decode this text", text, "workbench/");
      return { groups: [decode], count: isPasted ? "" : countText(0) };
    }
    const groups = groupsOf(varied(found), isPasted ? "" : text);
    // A situation's page may not be stored for offline use, but the box under "Troubleshoot" is.
    const isBoxFirst = !navigator.onLine && found[0]!.kind === "Troubleshoot";
    if (first?.situation)
      groups.splice(isBoxFirst ? 0 : 1, 0, textOption("Your text", "Explain this error", text, "troubleshoot/"));
    else if (lead) groups.splice(isBoxFirst || isPasted ? 0 : 1, 0, lead);
    else if (isPasted && found[0]!.kind === "APIs")
      groups.splice(opinions[0]?.message ? 0 : 1, 0, textOption("Workbench", "Decode this", text, "workbench/"));
    return { groups, count: countText(found.length) };
  };
}

/** Whether the box under "Troubleshoot" has more to say about a text than a list of pages. */
function hasLead({ lead }: Opinion): boolean {
  return lead !== undefined && lead.kind !== "nothing" && (lead.kind !== "words" || lead.steps.length > 0);
}

function varied(found: readonly Entry[]): Entry[] {
  const counts = new Map<Kind, number>();
  const shown = found.filter(({ kind }) => {
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
    return counts.get(kind)! <= SHOWN_ALIKE;
  });
  return shown.slice(0, SHOWN);
}

function countText(count: number): string {
  return `${count} ${count === 1 ? "result" : "results"}`;
}

/** Results by kind. The kind of the best one comes first. Answers stay together, in their order. */
function groupsOf(found: readonly Entry[], text: string): HTMLElement[] {
  const groups = groupsByKey(found, ({ answerUrl, kind }) => (answerUrl ? "Best matches" : kind));
  let id = 0;
  return [...groups].map(([kind, entries]) =>
    group(
      kind,
      entries.map((entry) => optionOf(entry, text, `result-${id++}`)),
    ),
  );
}

function group(name: string, options: readonly HTMLElement[]): HTMLElement {
  const list = document.createElement("section");
  list.role = "presentation";
  list.append(...options);
  const box = document.createElement("div");
  box.role = "group";
  box.ariaLabel = name;
  const title = document.createElement("div");
  title.textContent = name;
  title.ariaHidden = "true";
  box.append(title, list);
  return box;
}

function optionOf({ title, about, fact, url, kind, answerUrl }: Entry, text: string, id: string): HTMLElement {
  const option = document.createElement("a");
  // The focus stays in the field, whose arrow keys choose a result.
  option.tabIndex = -1;
  option.role = "option";
  option.id = id;
  option.dataset.url = url;
  if (answerUrl) option.dataset.answerUrl = answerUrl;
  const name = document.createElement("b");
  if (!title.includes(" ") && kind !== "Guides") name.className = "mono";
  name.append(...(answerUrl ? [title] : marked(title, text)));
  const words = document.createElement("span");
  const small = document.createElement("small");
  words.append(...(answerUrl ? markTerms(about, text) : [shorten(about)]));
  small.textContent = fact;
  option.append(name, words, small);
  return option;
}

/** A title with the words that were searched for marked. */
function marked(title: string, text: string): (string | HTMLElement)[] {
  const words = text.split(/[^\p{L}\p{N}]+/u).filter((word) => word.length > 1);
  if (words.length === 0) return [title];
  return title.split(new RegExp(`(${words.join("|")})`, "i")).map((part, i) => (i % 2 === 0 ? part : createMark(part)));
}

/** Marks the words of an answer that the question has too, in any form. */
function markTerms(answer: string, question: string): (string | HTMLElement)[] {
  const asked = new Set(listTerms(question));
  return answer.split(/(\w+)/).map((part) => {
    const terms = listTerms(part);
    return terms.length > 0 && terms.every((term) => asked.has(term)) ? createMark(part) : part;
  });
}

function createMark(text: string): HTMLElement {
  return Object.assign(document.createElement("mark"), { textContent: text });
}

/** An option that takes the text along to a page. */
function textOption(groupName: string, title: string, text: string, url: string): HTMLElement {
  const about = text.length > 60 ? `${text.slice(0, 60)}…` : text;
  const option = optionOf({ kind: "Types", title, about, fact: "", url }, "", "result-text");
  option.dataset.takesText = "true";
  return group(groupName, [option]);
}
