import { statSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import type { Command } from "commander";
import type { CommandFilter } from "../../../traffic/analysis/index.ts";
import { diagnoseFiles, toDiagnosis } from "../../../traffic/diagnosis/index.ts";
import { TopicNames } from "../../../traffic/dissect/index.ts";
import { fileError } from "../../io/input.ts";
import { BAD_INPUT, CHECK_FAILED } from "../../io/report.ts";
import type { Terminal } from "../../io/terminal.ts";
import { type CatalogFlags, openCatalog, SCHEMAS_OPTION, usage } from "../arguments.ts";
import { captureFile } from "../capture/capture-input.ts";
import { addFilterOptions } from "../capture/filter-options.ts";
import { KEY_LOG_OPTION, readKeyLog } from "../capture/key-log-option.ts";
import { reportHtml } from "./diagnose-html.ts";
import { reportText } from "./diagnose-text.ts";
import { EvidenceRows } from "./evidence-rows.ts";

interface DiagnoseOptions extends CatalogFlags, CommandFilter {
  keylog?: string;
  json?: boolean;
  html?: string;
}

const EXAMPLES = `
FILE    pcap or pcapng, also in gzip or zstd; - is standard input. Record a minute or more while the problem occurs.

Filters select findings: those about that name or time, or with such an exchange as evidence. All traffic is still read.

The exit code is 3 if there is a problem. Otherwise it is 1 if a part of the traffic is missing or malformed, if nothing could be read, or if a name or a time that you filter by isn't in the capture.

Examples:
  kwire diagnose broker.pcap
  kwire diagnose broker.pcap --topic orders
  kwire diagnose broker.pcap --json
  kwire diagnose broker.pcap --html report.html    with pictures, for a ticket`;

/** Adds `kwire diagnose`. */
export function addDiagnose(program: Command, terminal: Terminal): void {
  const command = program
    .command("diagnose")
    .description("Say what is wrong in a capture, who causes it, and how to fix it.")
    .argument("<file...>", "captures of tcpdump, dumpcap or Wireshark")
    .option("--json", "print the findings as JSON")
    .option("--html <file>", "also write the findings and their pictures as one page");
  addFilterOptions(command)
    .addOption(KEY_LOG_OPTION)
    .addOption(SCHEMAS_OPTION)
    .addHelpText("after", EXAMPLES)
    .action(async (paths: string[], options: DiagnoseOptions) => {
      // "--html *.pcap" would take the first capture as the page.
      if (options.html !== undefined && !mayReplace(options.html))
        throw usage("diagnose", `--html: expected a new file or one that ends in .html, got "${options.html}"`);
      const files = paths.map((path) => captureFile(terminal, path));
      const source = {
        catalog: await openCatalog(terminal, options),
        keylog: readKeyLog(options.keylog),
        names: new TopicNames(),
      };
      const rows = new EvidenceRows();
      const onExchange = options.html === undefined ? undefined : rows.add.bind(rows);
      const report = await diagnoseFiles(files, { ...source, filter: options, onExchange });
      if (report.findings.some(({ severity }) => severity === "problem")) terminal.exitCode = CHECK_FAILED;
      else if (report.isIncomplete) terminal.exitCode = BAD_INPUT;
      const input = [...paths, ...(options.schemas === undefined ? [] : ["--schemas", options.schemas])];
      if (options.keylog !== undefined) input.push("--keylog", options.keylog);
      const isTimed = (options.since ?? options.until) !== undefined;
      await (options.json
        ? terminal.writeJson(toDiagnosis(report))
        : terminal.print(reportText(report, input, isTimed)));
      if (options.html === undefined) return;
      await rows.complete(
        report.findings.flatMap(({ evidence }) => evidence),
        files,
        source,
      );
      const names = files.map(({ name }) => basename(name));
      writePage(options.html, reportHtml(report, names, rows, isTimed));
      terminal.note(`${options.html} written.`);
    });
}

function mayReplace(path: string): boolean {
  if (path === "-") return false;
  try {
    return /\.html?$/i.test(path) || statSync(path).size === 0;
  } catch {
    return true;
  }
}

function writePage(path: string, html: string): void {
  try {
    writeFileSync(path, html);
  } catch (error) {
    throw fileError(path, error as Error);
  }
}
