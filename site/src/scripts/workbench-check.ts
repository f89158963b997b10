// Runs after the workbench's script, also if that didn't load.

if (!document.documentElement.classList.contains("started"))
  for (const id of ["status", "announcer"])
    document.getElementById(id)!.textContent =
      "The workbench didn't load. Check your connection, then reload the page.";

export {};
