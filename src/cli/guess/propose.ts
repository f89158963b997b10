import { isVersion, parseVersion } from "../commands/arguments.ts";
import type { Identified } from "./identify.ts";
import type { Meaning } from "./meaning.ts";
import type { Proposal } from "./proposal.ts";
import type { GuessedCall } from "./read-guess.ts";

/** A word of a command: its own, or one for the user's argument. Undefined if the user gave no such argument. */
type Part = string | Identified | { text: string; source: Identified } | undefined;

/** Lists the commands that have a place for some of these arguments, the most useful first. */
export function propose({ command, values, flags, tail }: GuessedCall): Proposal[] {
  const ofKind = (...kinds: Identified["kind"][]): Identified[] => values.filter(({ kind }) => kinds.includes(kind));
  const fileOf = (...contents: Identified["content"][]): Identified | undefined =>
    ofKind("file").find(({ content }) => contents.includes(content));
  const [address] = ofKind("address");
  const [json] = ofKind("json");
  const [release, otherRelease] = ofKind("release");
  const [bytes, otherBytes] = ofKind("bytes", "file").filter(({ content }) =>
    [undefined, "frame", "hex"].includes(content),
  );
  const { message, api, versions, defaultVersion, isResponse } = findMessage(values);
  const version = versions.slice(0, 1);
  const direction = isResponse ? ["--response"] : [];
  const capture = fileOf("capture", "compressed");
  const withJson = (proposals: Proposal[]): Proposal[] =>
    json ? proposals.map((proposal) => ({ ...proposal, uses: [...proposal.uses, json], input: json.text })) : proposals;
  const ifAsked = (proposals: Proposal[]): Proposal[] =>
    proposals.map((proposal) => ({ ...proposal, needsAsking: true }));
  const namesBroker = flags.some(([flag]) => flag === "--to" || flag === "--config");
  const mayNeedBroker = !command || command.options.some(({ long }) => long === "--to");
  const broker = address ?? (mayNeedBroker && !namesBroker ? "localhost:9092" : undefined);
  const adapter = tail.length > 1 && !command ? tail : ["--", fileOf("program")];
  const live = [
    ...ifAsked(build("tap", "--to", broker, tail)),
    ...build("diagnose", "--to", broker),
    ...build("test", "broker", broker),
    ...withJson(build("send", api ?? "Metadata", version, "--to", broker)),
    ...(bytes?.kind === "bytes"
      ? build("send", "--bytes", bytes, "--to", broker)
      : build("send", bytes, "--to", broker)),
  ];
  const encoding = withJson(build("encode", message, version[0] ?? defaultVersion));
  // `decode` looks like a typo of `encode`, which can't read bytes.
  const mayEncode =
    command?.name() !== "decode" || values.some(({ content, isPlainJson }) => isPlainJson || content === "json");
  const encodings = [
    ...(json ? [...encoding, ...withJson(build("encode"))] : ifAsked(encoding)),
    ...ifAsked(build("encode", message, version[0] ?? defaultVersion, fileOf(undefined, "json"))),
    ...build("encode", fileOf("json")),
  ];
  const expected = message && { ...message, text: [message, ...version].map(({ text }) => text).join(" ") };
  return [
    ...build("show", message, version),
    ...build("show", message, version, "--release", release),
    ...ofKind("name").flatMap((name) => name.meanings!.map((meaning) => proposeMeaning(meaning, [name]))),
    ...(versions.length > 1 ? build("diff", message, versions) : ifAsked(build("diff", message, version))),
    ...build("diff", release, otherRelease),
    ...build("diff", message, "--release", release, "--to-release", otherRelease),
    ...build("diff", "--bytes", bytes, otherBytes),
    ...ifAsked(build("errors", "--api", api)),
    ...(release
      ? [
          {
            args: [
              "compat",
              "--release",
              ofKind("release")
                .map(({ text }) => text)
                .join(","),
              "--ranges",
            ],
            uses: ofKind("release"),
          },
        ]
      : []),
    ...ifAsked(build("compat", release, otherRelease)),
    ...ifAsked(build("list", "--release", release)),
    ...build("explain", bytes),
    ...build("explain", "--as", expected, bytes).map((proposal) => ({
      ...proposal,
      uses: [...proposal.uses, ...version.map(({ source }) => source)],
    })),
    ...build("decode", bytes),
    ...build("decode", api ?? message, version[0], bytes, direction),
    ...(command?.name() === "decode"
      ? build("decode", api ?? message, version[0], direction).map((proposal) => ({
          ...proposal,
          trialArgs: proposal.args.with(0, "show"),
        }))
      : []),
    ...(mayEncode ? encodings : []),
    ...build("capture", capture),
    ...build("diagnose", capture),
    ...build("log", fileOf("segment")),
    ...build("schema", "check", fileOf("schema")),
    ...["client", "codec"].flatMap((side) => build("test", side, adapter)),
    ...build("compat", "--to", address),
    ...(address ? live : ifAsked(live)),
    ...ifAsked(build("serve", "--to", address)),
    ...ifAsked([...build("list"), ...build("compat")]),
    ...(values.length <= (command ? 0 : 1) ? ifAsked(build("show", "Vote", "2")) : []),
    ...ifAsked([...build("serve"), ...build("errors"), ...build("gotchas"), ...build("catalog", "--text")]),
  ];
}

/** Proposes the command that shows one meaning of a name. */
export function proposeMeaning({ command, subject }: Meaning, uses: readonly Identified[]): Proposal {
  return { args: command, uses, ...(!subject && { about: "" }) };
}

/** Returns no proposal if a part is missing. */
function build(...partsOrLists: (Part | readonly Part[])[]): Proposal[] {
  const parts = partsOrLists.flat();
  if (!parts.every((part) => part !== undefined)) return [];
  const args = parts.map((part) => (typeof part === "string" ? part : part.text));
  const uses = parts.filter((part) => typeof part !== "string").map((part) => ("source" in part ? part.source : part));
  return [{ args, uses }];
}

/** Finds the API or message among the arguments, and spells it and its versions as the commands do. */
function findMessage(values: readonly Identified[]) {
  const source = values.find(({ meanings }) => meanings?.[0]?.subject);
  if (!source) return { versions: [] };
  const { names, subject } = source.meanings![0]!;
  const { api, newest, defaultVersion } = subject!;
  return {
    message: { text: names[0]!, source },
    api: api && { text: api.name, source },
    isResponse: names[0] === api?.response.name,
    defaultVersion: String(defaultVersion),
    versions: values
      .filter(({ kind }) => kind === "version")
      .map((version) => ({
        text: String(isVersion(version.text) ? parseVersion(version.text) : newest),
        source: version,
      })),
  };
}
