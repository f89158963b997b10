// Runs before the page is drawn, so that it doesn't flash in other colours.
const root = document.documentElement;
root.classList.add("js");
try {
  root.dataset.theme = localStorage.getItem("theme") ?? "";
  // The workbench is about to open a message, so its first view stays hidden.
  const hasInput = sessionStorage.getItem("workbench") || sessionStorage.getItem("pasted");
  if (history.state || location.hash.includes("=") || hasInput) root.classList.add("restores");
} catch {
  // Without storage, the system's colours are used.
}
// Put off the layout below the first screen. Anchor links and the Back button need exact heights, so they skip this.
if (!location.hash && performance.getEntriesByType("navigation")[0]?.type === "navigate") {
  root.classList.add("loads");
  addEventListener("load", () => root.classList.remove("loads"));
}
