// An API's page: two chosen versions are marked in the table of fields, and lead to their comparison.
import { pairSlug } from "../lib/pair-slug.ts";

const [first, second] = document.querySelectorAll("#compare select") as unknown as [
  HTMLSelectElement,
  HTMLSelectElement,
];

function showChoice(): void {
  document.querySelector<HTMLAnchorElement>("#compare .button")!.href =
    `diff/${pairSlug(Number(first.value), Number(second.value))}/`;
  for (const column of document.querySelectorAll<HTMLElement>("th[data-version]"))
    column.classList.toggle("chosen", [first.value, second.value].includes(column.dataset.version!));
}

for (const [list, otherList] of [
  [first, second],
  [second, first],
] as const)
  list.addEventListener("change", () => {
    // A version can't be compared with itself, so the other list moves to a neighbour.
    if (list.value === otherList.value) otherList.selectedIndex += otherList.selectedIndex === 0 ? 1 : -1;
    showChoice();
  });
// The Back button restores the lists after this script has run.
addEventListener("pageshow", showChoice);
