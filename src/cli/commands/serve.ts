import type { Command } from "commander";
import type { Terminal } from "../io/terminal.ts";
import { startLocalServer } from "../server/local-server.ts";
import { openBrowser, packagedSite } from "../server/packaged-site.ts";
import { parsePort } from "../server/parse-port.ts";
import { FILE_ROUTE, serveFile } from "../server/served-file.ts";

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
  const site = packagedSite();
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
