import { type Command, Option } from "commander";
import {
  type ApiHistory,
  apiHistory,
  BROKERS,
  cautions,
  defaultCatalog,
  findRelease,
  formatVersions,
  guessRelease,
  type Listener,
  listenersOf,
  negotiate,
  releaseMatrix,
  supportedVersions,
} from "../../../core/catalog/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { type AdvertisedApis, readApiVersions } from "../../../core/protocol/index.ts";
import { findEncoding } from "../../../core/text/index.ts";
import { encodeUtf8 } from "../../../core/wire/index.ts";
import { textOfBytes } from "../../../inspect/input/index.ts";
import { counted, describeGuessedServer, describeGuesses } from "../../../inspect/render/index.ts";
import { expectKind } from "../../io/file-kind.ts";
import { inFile, readInput, STANDARD_INPUT, type StartCheck } from "../../io/input.ts";
import { maxTextBytes } from "../../io/read-bounded.ts";
import { style } from "../../io/style.ts";
import type { Terminal } from "../../io/terminal.ts";
import { notePatchGap, usage } from "../arguments.ts";
import { addBrokerFlags, type BrokerFlags, givenBrokerFlags } from "../send/broker-flags.ts";
import type { LiveFacts } from "./compat-live.ts";
import { matrixText } from "./compat-matrix.ts";
import { guessJson, negotiationJson, negotiationText } from "./compat-report.ts";

interface CompatOptions extends BrokerFlags {
  response?: string;
  client?: string;
  listener?: Listener;
  unstable?: boolean;
  release?: string;
  from?: string;
  to?: string;
  ranges?: boolean;
  json?: boolean;
}

/** Maximum number of warnings, because a hostile response can cause tens of thousands. */
const MAX_WARNINGS = 20;

const EXAMPLES = `
No release      the versions of every API in every release
Two releases    the version that a client and a broker use for each API: the highest that both support
--response      the same for the server that sent this ApiVersions response, and its probable release
--to HOST:PORT  the same for a live broker, with its features, and whether its advertised addresses can be reached.
                If one can't, the exit code is 3

Examples:
  kwire compat --from 3.7                       the newer releases
  kwire compat --release 2.8,3.9,4.4 --ranges
  kwire compat 2.8 4.4                          an old client and a new broker
  kwire compat 3.9 4.4 --listener controller
  kwire compat --to localhost:9092              a live broker
  kwire compat --response api-versions.bin      bytes, hex, or JSON from kwire decode or Kafka's request log
  kwire compat --response - --client 3.5 --json < api-versions.hex`;

const MATRIX_ONLY = ["release", "from", "to", "ranges"] as const;

/** Adds `kwire compat`. */
export function addCompat(program: Command, terminal: Terminal): void {
  const command = program
    .command("compat")
    .description("Show which versions each Kafka release supports, and which ones a client and a broker use together.")
    .argument("[client]", "the client's release: 2.8")
    .argument("[broker]", "the broker's release: 4.4")
    .addOption(
      new Option("--response <file>", "a file with an ApiVersions response; - is standard input").conflicts([
        ...MATRIX_ONLY,
        ...["listener", "unstable"],
      ]),
    )
    .option("--client <release>", "with --response or a live broker: the client's release; the newest by default")
    .addOption(
      new Option("--listener <name>", "only the APIs of this server; zkBroker is a broker that uses ZooKeeper").choices(
        ["broker", "controller", "zkBroker"],
      ),
    )
    .option("--unstable", "include unstable versions")
    .addOption(new Option("--release <releases>", "only these columns: 2.8,3.9,4.4").conflicts(["from", "to"]))
    .option("--from <release>", "only columns from this release on")
    .option(
      "--to <release|host:port>",
      "only columns up to this release, or the live broker to ask; several with commas",
    )
    .option("--ranges", "show the lowest and the highest version")
    .option("--json", "print JSON");
  addBrokerFlags(command)
    .addHelpText("after", EXAMPLES)
    .action((client, broker, options) => {
      const flags = givenBrokerFlags(command);
      const releases = [
        client,
        broker,
        options.client,
        options.from,
        options.to,
        ...(options.release?.split(",") ?? []),
      ];
      notePatchGap(terminal, releases);
      if (options.to?.includes(":") ?? options.config !== undefined)
        return meetBroker(terminal, client, options, flags);
      if (flags.length > 0) throw usage("compat", `${flags[0]} needs --to HOST:PORT`);
      return compatCommand(terminal, client, broker, options);
    });
}

async function compatCommand(
  terminal: Terminal,
  client: string | undefined,
  broker: string | undefined,
  options: CompatOptions,
): Promise<void> {
  const history = apiHistory(defaultCatalog().history!);
  if (options.response !== undefined) {
    if (client !== undefined)
      throw usage("compat", "--response can't be used with releases: name the client with --client");
    const release = clientRelease(history, options);
    return meetResponse(terminal, history, release, await readResponse(terminal, options.response), options);
  }
  if (options.client !== undefined) throw usage("compat", "--client needs --response or --to HOST:PORT");
  if (client === undefined) return showMatrix(terminal, history, options);
  if (broker === undefined) throw usage("compat", "expected two releases: the client's, then the broker's");
  const stray = MATRIX_ONLY.find((name) => options[name] !== undefined);
  if (stray) throw usage("compat", `--${stray} only works with the table of all releases: leave out the two releases`);
  return meetRelease(terminal, history, client, broker, options);
}

async function showMatrix(terminal: Terminal, history: ApiHistory, options: CompatOptions): Promise<void> {
  const releases = chooseReleases(history, options);
  const { listener, unstable = false, ranges = false } = options;
  const rows = releaseMatrix(history, releases, { listeners: listener && [listener], unstable });
  if (options.json) {
    const json = rows.map(({ apiKey, name, cells }) => ({
      apiKey,
      name,
      versions: Object.fromEntries(cells.flatMap(({ range }, i) => (range ? [[releases[i]!, String(range)]] : []))),
    }));
    await terminal.writeJson(json);
  } else await terminal.write(matrixText(releases, rows, { ranges, width: terminal.columns }));
}

function chooseReleases(history: ApiHistory, { release, from, to }: CompatOptions): readonly string[] {
  if (release !== undefined) {
    const named = release.split(",").map((text) => findRelease(history, text.trim()));
    return history.releases.filter((known) => named.includes(known));
  }
  const at = (text: string): number => history.releases.indexOf(findRelease(history, text));
  const chosen = history.releases.slice(from === undefined ? 0 : at(from), to === undefined ? undefined : at(to) + 1);
  if (chosen.length === 0) throw usage("compat", `--from ${from} is newer than --to ${to}`);
  return chosen;
}

async function meetRelease(
  terminal: Terminal,
  history: ApiHistory,
  client: string,
  broker: string,
  options: CompatOptions,
): Promise<void> {
  const ours = findRelease(history, client);
  const theirs = findRelease(history, broker);
  const { listener, unstable = false } = options;
  const listeners = listener === undefined ? BROKERS : [listener];
  const server = supportedVersions(history, theirs, { listeners, unstable });
  if (server.size === 0) throw usage("compat", `Kafka ${theirs} has no ${listener}`);
  const rows = negotiate(history, supportedVersions(history, ours, { unstable }), server);
  const serverName = listener === "controller" ? "controller" : "broker";
  if (options.json) {
    const json = { client: { release: ours }, server: { release: theirs, listeners }, apis: negotiationJson(rows) };
    return terminal.writeJson(json);
  }
  const title = `A client of Kafka ${ours} and a ${serverName} of Kafka ${theirs}`;
  const listenersAt = (apiKey: number): readonly string[] => listenersOf(history, apiKey, theirs);
  await terminal.print(negotiationText(title, rows, { serverName, listenersAt }));
}

function clientRelease(history: ApiHistory, { client }: CompatOptions): string {
  return client === undefined ? history.releases.at(-1)! : findRelease(history, client);
}

async function meetBroker(
  terminal: Terminal,
  client: string | undefined,
  options: CompatOptions,
  flags: readonly string[],
): Promise<void> {
  const stray = (["response", "listener", "unstable", "release", "from", "ranges"] as const).find(
    (name) => options[name],
  );
  if (stray) throw usage("compat", `--${stray} can't be used with a live broker`);
  if (client !== undefined)
    throw usage("compat", "a live broker can't be used with releases: name the client with --client");
  const history = apiHistory(defaultCatalog().history!);
  const release = clientRelease(history, options);
  const live = await (await import("./compat-live.ts")).askBroker(terminal, options.to, options, flags);
  if (!live) return;
  const response = readApiVersions(defaultCatalog().message("ApiVersionsResponse"), live.bytes);
  return meetResponse(terminal, history, release, response, options, live);
}

async function readResponse(terminal: Terminal, file: string): Promise<AdvertisedApis> {
  const schema = defaultCatalog().message("ApiVersionsResponse");
  // A response without its size can look like a segment.
  const checkKind = (bytes: Uint8Array): void => expectKind(bytes, file, ["frame", "segment", "hex", "json"]);
  const checkStart: StartCheck = async (start) => {
    checkKind(start);
    if (textOfBytes(start)?.includes("{")) return maxTextBytes(findEncoding(start));
    throw new KwireError("expected an ApiVersions response, got a much longer input", {
      code: "limit",
      location: file === "-" ? STANDARD_INPUT : file,
      hint: "pass only the response, or a request log that has it as JSON",
    });
  };
  const bytes = await readInput(terminal, file, "an ApiVersions response (bytes, hex or JSON)", checkStart);
  checkKind(bytes);
  const text = textOfBytes(bytes);
  return inFile(file, () => readApiVersions(schema, text === undefined ? bytes : encodeUtf8(text)));
}

async function meetResponse(
  terminal: Terminal,
  history: ApiHistory,
  release: string,
  response: AdvertisedApis,
  options: CompatOptions,
  live?: LiveFacts,
): Promise<void> {
  const rows = negotiate(history, supportedVersions(history, release), response.versions);
  const { errorCode } = response;
  const warnings = [...response.warnings, ...cautions(rows)];
  // With an error a server lists only what the client should try again with.
  const guesses = errorCode === 0 && response.versions.size > 0 ? guessRelease(history, response.versions) : [];
  if (options.json) {
    const { responseVersions, form, otherForms } = response;
    const json = {
      response: { versions: responseVersions, form, otherForms, errorCode, warnings },
      looksLike: guessJson(guesses),
      ...live?.json,
      client: { release },
      apis: negotiationJson(rows),
    };
    return terminal.writeJson(json);
  }
  await terminal.print(
    `${live ? `${live.address} has ${counted(response.versions.size, "API")}` : responseTitle(response)}\n`,
  );
  for (const [i, { title, details }] of describeGuesses(history, guesses).entries()) {
    // Nearly equal lists would push a live broker's addresses off the screen.
    const shown = live && i > 0 ? [] : details;
    await terminal.print(`${[style("bold", title), ...shown.map((detail) => `  ${detail}`)].join("\n")}\n`);
  }
  if (errorCode !== 0) {
    const name = defaultCatalog().findError(errorCode)?.name ?? "an unknown error";
    await terminal.print(`The response has an error, ${name} (${errorCode}), so the release is unknown.\n`);
  }
  if (live) await terminal.print(live.text);
  const words = describeGuessedServer(history, guesses[0]);
  await terminal.print(`\n${negotiationText(`A client of Kafka ${release} and this server`, rows, words)}`);
  if (live) await terminal.print(live.pointer);
  for (const warning of warnings.slice(0, MAX_WARNINGS)) terminal.warn(warning);
  if (warnings.length > MAX_WARNINGS) terminal.note(`${warnings.length - MAX_WARNINGS} more warnings`);
}

function responseTitle({ responseVersions, form, otherForms, versions }: AdvertisedApis): string {
  const version = responseVersions.length > 0 ? ` v${formatVersions(responseVersions)}` : "";
  const others = otherForms.length > 0 ? ` (or ${otherForms.join(", ")})` : "";
  return `An ApiVersions response${version}, read as ${form}${others}: ${counted(versions.size, "API")}`;
}
