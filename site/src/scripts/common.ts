// The theme, the search and copying bytes: on every page.
import { showBroker } from "../send/show-broker.ts";
import { guardDoubleClicks } from "./double-clicks.ts";
import { keepOffline } from "./offline.ts";
import { showSearch } from "./search.ts";
import { lettersAreKeys, onKey, setLettersAreKeys, store } from "./shortcuts.ts";
import { forwardToWorkbench } from "./to-workbench.ts";

const root = document.documentElement;

function switchTheme(): void {
  const isDark = root.dataset.theme
    ? root.dataset.theme === "dark"
    : matchMedia("(prefers-color-scheme: dark)").matches;
  root.dataset.theme = isDark ? "light" : "dark";
  store("theme", root.dataset.theme);
}

const openSearch = (): void => showSearch(document.body.dataset.root ?? "");

guardDoubleClicks();
document.getElementById("theme")!.addEventListener("click", switchTheme);
document.getElementById("search-button")!.addEventListener("click", openSearch);

const shortcuts = document.querySelector<HTMLDialogElement>("#shortcuts")!;
const letters = document.querySelector<HTMLInputElement>("#letters")!;
letters.checked = lettersAreKeys();
letters.addEventListener("change", () => setLettersAreKeys(letters.checked));
document.getElementById("shortcuts-button")!.addEventListener("click", () => shortcuts.showModal());

onKey((key) => {
  if (key === "/") openSearch();
  else if (key === "?") shortcuts.showModal();
  else return false;
  return true;
});

// "On this page" follows the reader.
for (const toc of document.querySelectorAll(".toc, .sections ul")) {
  const contents = [...toc.querySelectorAll<HTMLAnchorElement>('a[href^="#"]')].flatMap((link) => {
    const target = document.getElementById(decodeURIComponent(link.hash.slice(1)));
    return target ? [{ link, target }] : [];
  });
  const passed = ({ target }: (typeof contents)[number]): boolean =>
    target.offsetParent !== null && target.getBoundingClientRect().top < innerHeight * 0.35;
  const follow = (): void => {
    const now = contents.findLast(passed) ?? contents[0]!;
    for (const { link } of contents) link.ariaCurrent = link === now.link ? "true" : null;
  };
  if (contents.length > 0) addEventListener("scroll", follow, { passive: true });
  // Browsers don't scroll sideways to a focused link if a part of it shows.
  toc.addEventListener("focusin", ({ target }) => {
    const link = target as HTMLElement;
    const overflow = link.getBoundingClientRect().right - toc.getBoundingClientRect().right;
    if (overflow > 0 && link.matches(":focus-visible")) link.closest(".toc > div, .sections ul")?.scrollBy(overflow, 0);
  });
}

// The list next to the page shows where you are.
const place = document.querySelector<HTMLElement>(".side [aria-current=page]");
const list = place?.closest<HTMLElement>(".side > div");
if (place && list && place.getBoundingClientRect().bottom > innerHeight - 32) list.scrollTop = place.offsetTop / 2;

// Rows of the byte layout copy as hex, without the breaks between fields.
document.addEventListener("copy", (event) => {
  const selection = getSelection();
  if (!selection?.anchorNode?.parentElement?.closest(".layout")) return;
  event.clipboardData?.setData("text/plain", selection.toString().replace(/\s+/g, " ").trim());
  event.preventDefault();
});

if (!document.querySelector("main.bench")) forwardToWorkbench();
void showBroker();

// After everything that the page itself needs.
addEventListener("load", () => setTimeout(() => void keepOffline(), 3000));
