// Keeps the site working without a network: the search, the workbench, Troubleshoot, the errors and the guides after the first
// visit, and the pages that you open after that. The build fills in the texts in capitals.
/** The files and folders at the top of the site. On a local port, other servers may have the same origin later. */
const OWN = new Set("NAMES".split(" "));
const ROOT = new URL("./", self.location.href).href;
/** One host can have several copies of the site, and each has its own cache. */
const CACHE = `kwire-VERSION ${ROOT}`;
const FIRST = "FIRST_FILES".split(" ");
/** After this time without a response, a stored copy takes its place. */
const PATIENCE_MS = 3000;

/** Whether an address is one of the site's own, by the first name after the site's root. */
function isOwn(address) {
  const [name] = address.slice(ROOT.length).split(/[/?#]/);
  return address.startsWith(ROOT) && (name === "" || OWN.has(name));
}

self.addEventListener("install", (event) => {
  const fill = async () => {
    const cache = await caches.open(CACHE);
    await cache.addAll(FIRST.map((file) => new URL(file, self.location.href).href));
    await self.skipWaiting();
  };
  event.waitUntil(fill());
});

self.addEventListener("activate", (event) => {
  const forget = async () => {
    for (const name of await caches.keys()) {
      const [, root = ROOT] = name.split(" ");
      if (name.startsWith("kwire-") && root === ROOT && name !== CACHE) await caches.delete(name);
    }
    await self.clients.claim();
  };
  event.waitUntil(forget());
});

// The page that you are reading was loaded before this worker existed.
self.addEventListener("message", (event) => {
  const url = event.data?.page;
  if (typeof url !== "string" || !isOwn(url)) return;
  event.waitUntil(
    caches.open(CACHE).then(
      (cache) => cache.add(url),
      () => {},
    ),
  );
});

self.addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method !== "GET" || !isOwn(request.url)) return;
  event.respondWith(answer(request));
});

/** Files with a hash in their name never change. Everything else comes from the network if there is one. */
async function answer(request) {
  const cache = await caches.open(CACHE);
  const url = request.url.replace(/[#?].*$/, "");
  const known = await cache.match(url);
  if (known && url.startsWith(`${ROOT}_/`)) return known;
  const stopper = new AbortController();
  const timer = known && setTimeout(() => stopper.abort(), PATIENCE_MS);
  try {
    const response = await fetch(request, { signal: stopper.signal }).finally(() => clearTimeout(timer));
    if (response.ok) await cache.put(url, response.clone());
    return response;
  } catch (error) {
    const substitute = known ?? (request.mode === "navigate" && (await readOfflinePage(cache)));
    if (substitute) return substitute;
    throw error;
  }
}

/** This page replaces pages at any depth, so its links must start at the site's root. */
async function readOfflinePage(cache) {
  const html = await (await cache.match(`${ROOT}offline/`))?.text();
  const headers = { "Content-Type": "text/html; charset=utf-8" };
  return html && new Response(html.replaceAll('="../', `="${ROOT}`), { headers });
}
