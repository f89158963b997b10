// Lets `npm start` show a page before the build has reached it. The page comes from the build's own prerenderer.
import type { AstroIntegration, AstroPrerenderer, PathWithRoute } from "astro";
import { readSiteFolder } from "../../src/cli/server/site-folder.ts";
import type { BuildMessage } from "./growing-site.ts";
import { ROOT } from "./repository.mjs";

/** Renders the files whose names the parent process sends, until all pages are written. */
export function renderOnRequest(): AstroIntegration {
  const wrap = (prerenderer: AstroPrerenderer): AstroPrerenderer => ({
    ...prerenderer,
    async getStaticPaths() {
      const result = await prerenderer.getStaticPaths();
      const paths = "paths" in result ? result.paths : result;
      const pathsByName = new Map(paths.map((path) => [toFileName(path), path]));
      process.on("message", async (name: string) => {
        const path = pathsByName.get(name);
        // If a page throws, the build reports that when it gets there.
        const bytes = path && (await render(prerenderer, path).catch(() => undefined));
        if (bytes) await send({ files: new Map([[name, bytes]]) });
      });
      // The scripts, styles and fonts are complete, and no page is written yet.
      await send({ files: readSiteFolder(`${ROOT}site/dist`) });
      return result;
    },
    async teardown() {
      process.removeAllListeners("message");
      await prerenderer.teardown?.();
    },
  });
  return { name: "render-on-request", hooks: { "astro:build:start": ({ setPrerenderer }) => setPrerenderer(wrap) } };
}

/** Resolves when the message has left. Rendering would otherwise hold it up for seconds. */
function send(message: BuildMessage): Promise<unknown> {
  return new Promise((resolve) => process.send!(message, resolve));
}

function toFileName({ pathname, route }: PathWithRoute): string {
  const path = pathname.replace(/\/$/, "");
  return route.type === "endpoint" ? path : `${path}/index.html`;
}

async function render(
  prerenderer: AstroPrerenderer,
  { pathname, route }: PathWithRoute,
): Promise<Uint8Array | undefined> {
  const url = new URL(pathname.replace(/\/?$/, route.type === "endpoint" ? "" : "/"), "http://localhost");
  const result = await prerenderer.render(new Request(url), { routeData: route });
  const response = "response" in result ? result.response : result;
  return response.ok ? new Uint8Array(await response.arrayBuffer()) : undefined;
}
