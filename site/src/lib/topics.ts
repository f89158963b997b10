/** The parts of the reference that apply to all APIs, with their addresses from the site's root. */
export const TOPICS: readonly { title: string; page: string }[] = [
  { title: "API keys", page: "api-keys/" },
  { title: "Errors", page: "errors/" },
  { title: "Types", page: "types/" },
  { title: "Formats", page: "formats/" },
  { title: "Rules", page: "rules/" },
  { title: "Headers", page: "headers/" },
  { title: "Gotchas", page: "gotchas/" },
];
