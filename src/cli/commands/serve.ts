import { createRequire } from "node:module";
import { join } from "node:path";
import type { Command } from "commander";
import type { Terminal } from "../io/terminal.ts";
import { startLocalServer } from "../server/local-server.ts";
import { parsePort } from "../server/parse-port.ts";
import { FILE_ROUTE, serveFile } from "../server/served-file.ts";
import { readSiteArchive } from "../server/site-archive.ts";
import { siteListener } from "../server/site-listener.ts";

const DEFAULT_PORT = 4321;

const EXAMPLES = `
The site works offline, and only this machine can reach it.
Only the link that the command prints can read the file.

Examples:
  kwire serve                         the reference, guides and workbench
  kwire serve broker.pcap             a capture in the workbench
  kwire serve --port 8080 --no-open   print the link, but open no browser`;

interface ServeOptions {
  port?: number;
  open: boolean;
}

/** Adds `kwire serve`. */
export function addServe(program: Command, terminal: Terminal): void {
  program
    .command("serve")
    .description("Open the reference, guides and workbench in your browser.")
    .argument("[file]", "a capture, log segment or message to open in the workbench")
    .option("--port <number>", `the first free one from ${DEFAULT_PORT} by default; 0 is any free one`, parsePort)
    .option("--no-open", "don't open the browser")
    .addHelpText("after", EXAMPLES)
    .action((path, options) => serveCommand(terminal, path, options));
}

async function serveCommand(terminal: Terminal, path: string | undefined, { port, open }: ServeOptions): Promise<void> {
  const file = path === undefined ? undefined : serveFile(path);
  const manifest = createRequire(import.meta.url).resolve("kafka-wire/package.json");
  const site = siteListener(readSiteArchive(join(manifest, "../dist/site.bin")));
  const { url, close } = await startLocalServer(
    (request, response) => (file && request.url === FILE_ROUTE ? file.listener : site)(request, response),
    { port: port ?? DEFAULT_PORT, nextFree: port === undefined },
  );
  const stopped = new Promise((resolve) => process.on("SIGINT", resolve).on("SIGTERM", resolve));
  const link = url + (file?.page ?? "");
  await terminal.write(`${link}\n`);
  terminal.note("Open this link in your browser. Press Ctrl-C to stop.");
  if (open && terminal.columns !== undefined) void openBrowser(link);
  await stopped;
  await close();
}

/** A machine without a browser isn't an error: the link is on the screen. */
async function openBrowser(link: string): Promise<void> {
  const { default: open } = await import("open");
  const browser = await open(link).catch(() => undefined);
  browser?.on("error", () => {});
}
