/// <reference lib="dom" />
import { readFileSync } from "node:fs";
import { basename, resolve } from "node:path";
import { deflateRawSync } from "node:zlib";
import { aim, run, type Tab } from "./tab.ts";
import type { View } from "./view.ts";

/** The links of `kwire serve FILE` and `kwire tap --ui`. */
export interface Links {
  served: string;
  tap: string;
}

/** One thing that a reader does. `n` chooses among its targets and texts. */
export interface Action {
  /** How likely it is. */
  weight: number;
  applies(view: View): boolean;
  /** It replaces what is shown, or it changes a message. Other actions may do neither. */
  effect?: "replaces" | "edits" | undefined;
  /** Returns false if the page has no such control. */
  run(tab: Tab, n: number, links: Links): Promise<unknown>;
}

const METADATA = "000000270003000c000000000000000200000000000000000000000000000000076f726465727300000000";
const FIND = "0000001f000a00040000000000000000030862696c6c696e67097368697070696e6700";
const FOUND =
  "00000033000000000000000000020862696c6c696e6700000001146b61666b612d312e6578616d706c652e636f6d000023840000000000";
const END_TXN = "00000026001a0003000000000000000f6f726465722d7772697465722d310000000000000fa100050000";
const WRONG_LENGTH = END_TXN.replace("000f6f", "000e6f");

/** A message, a pair, a wrong length, a log line, a pair with a wrong length, and a body that fits several messages. */
export const TEXTS = [
  METADATA,
  `${FIND}\n${FOUND}`,
  WRONG_LENGTH,
  "Invalid receive (size = 1195725856 larger than 104857600)",
  `${FIND}\n${WRONG_LENGTH}`,
  "0000000a00000001000000000000",
];
const TLS = "test/traffic/tls/data/tls13-aes128";
export const KEY_LOG = resolve(`${TLS}.keylog`);
export const FILES = [
  "examples/orders.pcap.gz",
  "examples/broker.pcap.gz",
  "examples/kafka-logs/java-txn-0/00000000000000000002.log",
  `${TLS}.pcap.gz`,
  "examples/api-versions.out",
  "examples/kafka-logs/java-txn-0/00000000000000000002.index",
].map((path) => resolve(path));
const SCHEMAS = ["1.avsc", "3.proto"].map((name) => resolve("examples/schemas", name));
const FILTERS = ["Fetch", "-Metadata", "offset=3", ""];

const pick = <Item>(items: readonly Item[], n: number): Item => items[n % items.length]!;
const isWorkbench = (view: View) => view.part !== "other page";
const isStart = (view: View) => view.part === "begin";
const isList = (view: View) => view.part === "listing";
const isBench = (view: View) => view.part === "bench";
const isEditor = (view: View) => isBench(view) && view.bytes !== "";
const hasContent = (view: View) => isBench(view) || isList(view);
const isOverview = (view: View) => view.tab === "overview-tab";
const hasRows = (view: View) => isList(view) && !isOverview(view);
const isTap = (view: View) => view.title.startsWith("Tap");
const has = (control: string) => (view: View) => view.controls.includes(control);

/** Opens a page of the server that the tab shows now. */
function open(path: string): Action["run"] {
  return async (tab) => visit(tab, `${await tab.evaluate("location.origin")}/${path}`);
}

/** Browsers differ in whether the address that is open gets another entry. */
async function visit(tab: Tab, address: string): Promise<unknown> {
  return (await tab.evaluate("location.href")) !== address && tab.goto(address);
}

function click(selector: string, start = ""): Action["run"] {
  return async (tab, n) => (await aim(tab, selector, start, n)) && tab.click();
}

function fill(selector: string, texts: readonly string[], key?: "Enter"): Action["run"] {
  return async (tab, n) => (await aim(tab, selector)) && tab.fill(pick(texts, n), key);
}

/** Chooses the nth option of a menu, as the keyboard does. */
function choose(selector: string, start = ""): Action["run"] {
  const change = (n: number) => {
    const menu = document.querySelector<HTMLSelectElement>("[data-aimed]")!;
    menu.focus();
    menu.selectedIndex = n % menu.length;
    menu.dispatchEvent(new Event("change", { bubbles: true }));
  };
  return async (tab, n) => (await aim(tab, selector, start, n)) && run(tab, change, n);
}

/** Drops a copy of a file, which isn't on the disk. */
export function drop(tab: Tab, path: string): Promise<unknown> {
  const dispatch = (name: string, base64: string) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0))], name));
    document.body.dispatchEvent(Object.assign(new Event("drop", { bubbles: true }), { dataTransfer }));
  };
  return run(tab, dispatch, basename(path), readFileSync(path).toString("base64"));
}

function paste(tab: Tab, n: number): Promise<unknown> {
  const dispatch = (text: string) =>
    document.body.dispatchEvent(
      Object.assign(new Event("paste", { bubbles: true }), { clipboardData: { getData: () => text } }),
    );
  return run(tab, dispatch, pick(TEXTS, n));
}

/** A real click would first scroll to the row, and the list then draws its rows again. */
async function pressRow(tab: Tab, n: number): Promise<unknown> {
  const press = () =>
    document.querySelector("[data-aimed]")!.dispatchEvent(new MouseEvent("mousedown", { bubbles: true }));
  return (await aim(tab, ".entries [aria-selected=false]", "", n % 4)) && run(tab, press);
}

async function editCorrelationId(tab: Tab, n: number): Promise<unknown> {
  if (!(await aim(tab, ".n > .k", "correlation_id"))) return false;
  await tab.click();
  await run(tab, () =>
    document.querySelector("[role=treeitem].lit")!.dispatchEvent(new MouseEvent("dblclick", { bubbles: true })),
  );
  await aim(tab, ".lit input");
  return tab.fill(String(1000 + n), "Enter");
}

function shareLink(): string {
  const parts = [Buffer.from("frame EndTxn request 3 1 "), deflateRawSync(Buffer.from(END_TXN, "hex"))];
  return `workbench/#m=1.${parts.map((part) => part.toString("base64url")).join(".")}..`;
}

const action = (weight: number, applies: Action["applies"], run: Action["run"], effect?: Action["effect"]): Action => ({
  weight,
  applies,
  run,
  effect,
});

/** One action for each control. The walk adds reload, Back and Forward. */
export const ACTIONS: Record<string, Action> = {
  type: action(3, isStart, fill("#ask", TEXTS)),
  decode: action(12, (view) => isStart(view) && view.typed[0] !== "", click("#ask-form .main"), "replaces"),
  paste: action(1.5, isWorkbench, paste, "replaces"),
  example: action(2, isStart, click(".tries button"), "replaces"),
  presetMenu: action(1, isStart, choose("#start select")),
  preset: action(1.5, isStart, click("#start button"), "replaces"),
  new: action(0.7, hasContent, click(".paste button", "New"), "replaces"),
  editText: action(0.7, isBench, click("#edit-input"), "replaces"),
  cancel: action(4, has("Cancel"), click("#cancel-edit")),
  link: action(0.6, isWorkbench, open(shareLink()), "replaces"),
  cutLink: action(0.3, isWorkbench, open(shareLink().slice(0, -20)), "replaces"),
  served: action(
    1,
    () => true,
    (tab, _, { served }) => visit(tab, served),
    "replaces",
  ),
  tap: action(
    0.7,
    () => true,
    (tab, _, { tap }) => visit(tab, tap),
    "replaces",
  ),
  tapOffer: action(2, isStart, click("#tap-offer button"), "replaces"),
  drop: action(0.8, isWorkbench, (tab, n) => drop(tab, pick(FILES, n)), "replaces"),
  chooseFile: action(1, isWorkbench, (tab, n) => tab.chooseFiles([pick(FILES, n)]), "replaces"),
  withKeyLog: action(0.4, isWorkbench, (tab) => tab.chooseFiles([KEY_LOG, FILES[3]!]), "replaces"),
  keyLog: action(0.4, isWorkbench, (tab) => tab.chooseFiles([KEY_LOG])),
  schemas: action(0.4, isWorkbench, (tab) => tab.chooseFiles(SCHEMAS)),
  skip: action(0.2, isWorkbench, (tab) => run(tab, () => document.querySelector<HTMLElement>(".skip")!.click())),
  ownLink: action(
    0.5,
    isWorkbench,
    (tab) => run(tab, () => document.querySelector<HTMLElement>("header a[href$='workbench/']")!.click()),
    "replaces",
  ),
  leave: action(0.5, isWorkbench, open("offline/")),
  return: action(4, (view) => !isWorkbench(view), open("workbench/")),

  edit: action(4, (view) => view.bytes !== "", editCorrelationId, "edits"),
  panel: action(2, isEditor, click(".panel .does > :is(button, label)"), "edits"),
  fix: action(3, isEditor, click("#verdict .do .main"), "edits"),
  convert: action(1.5, isEditor, choose("#tools select", "Convert"), "edits"),
  fillValues: action(0.7, isEditor, choose("#tools select", "Fill"), "edits"),
  undo: action(1.5, has("Undo"), click(".bench button", "Undo")),
  redo: action(2, has("Redo"), click(".bench button", "Redo")),
  expect: action(1, isBench, choose("#expected select")),
  choose: action(4, isBench, click(".readings label:not(:has(:checked))")),
  field: action(2, hasContent, click("[role=treeitem]:not([aria-expanded]) > :first-child")),
  treeFold: action(1.5, hasContent, click("[role=treeitem][aria-expanded] > :first-child")),
  fold: action(2, hasContent, click(".bench summary")),
  toList: action(3, has("Back to the list"), click("#back")),

  tab: action(4, (view) => view.tab !== "", click("[role=tab][aria-selected=false]"), "replaces"),
  scope: action(2, isOverview, click(".overview button[aria-pressed]")),
  unscope: action(1.5, isList, click(".scope > *")),
  evidence: action(4, isList, click(".evidence button, .leads button, .story button"), "replaces"),
  more: action(1, isOverview, click(".overview button", "Show")),
  sort: action(1.5, isList, click("th button, [role=columnheader] button")),
  filter: action(3, hasRows, fill(".filters input[type=search]", FILTERS, "Enter")),
  problems: action(0.7, hasRows, click(".filters label:not(:has(:checked))")),
  searchRecords: action(3, hasRows, click(".nothing button"), "replaces"),
  row: action(2, hasRows, pressRow),
  pane: action(3, hasRows, click(".entry .choices label:not(:has(:checked))")),
  follow: action(0.7, hasRows, click(".entry button", "Follow this connection"), "replaces"),
  open: action(2, hasRows, click(".entry button", "Edit these bytes"), "replaces"),
  pause: action(1.5, isTap, click("#listing .paste > button:last-child")),
  rule: action(1.5, isTap, async (tab, n, links) => {
    await fill("[role=combobox]", ["Produce disconnect", "Fetch "])(tab, n, links);
    // The suggestions would cover other controls.
    await run(tab, () => (document.activeElement as HTMLElement).blur());
  }),
};
