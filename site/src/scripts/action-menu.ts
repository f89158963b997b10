/** Keeps a menu's choice while the arrow keys move through its list. Afterwards, you can choose it again. */
export function resetAfterUse(menu: HTMLSelectElement): void {
  for (const type of ["blur", "pointerdown"])
    menu.addEventListener(type, () => {
      menu.value = "";
    });
}
