/**
 * Ignores the second click of a double click, if the first one has put another action under the pointer:
 * "Stop" instead of "Diagnose", or a dialog's backdrop. You can still press the same button many times.
 */
export function guardDoubleClicks(): void {
  let firstAction: string | undefined;
  const guard = (event: MouseEvent): void => {
    const action = (event.target as Element).closest("a, button")?.textContent;
    if (event.type === "mousedown" && event.detail === 1) firstAction = action;
    if (event.detail < 2 || action === firstAction) return;
    event.preventDefault();
    event.stopPropagation();
  };
  // Without the first of these, the second click would still move the focus.
  addEventListener("mousedown", guard, true);
  addEventListener("click", guard, true);
}
