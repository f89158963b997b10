// `npm run script -- readme-picture`: takes the README's picture of the Vote page. Needs Chromium and a built site.

import { launchBrowser } from "../test/e2e/browser/open-site.ts";
import { ROOT } from "./lib/repository.mjs";
import { serveDirectory } from "./lib/serve-directory.ts";

await using browser = await launchBrowser();
const site = await serveDirectory(`${ROOT}site/dist`, { port: 0 });
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 860 }, serviceWorkers: "block" });
  await page.goto(`${site.url}Vote/v2/`, { waitUntil: "networkidle" });
  await page.screenshot({ path: `${ROOT}docs/vote.png` });
} finally {
  await site.close();
}
