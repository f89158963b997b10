// The manual's table of contents. A test checks that docs/README.md has the same groups and pages, and `kwire --help` the same groups.

/** A page that the site shows at `docs/SLUG/`. */
export interface PageLink {
  slug: string;
  name: string;
  /** Code is in backticks. */
  about: string;
  /** Searches that find this page first. */
  aliases?: readonly string[];
}

/** A page that is a Markdown file of the repository. */
export interface ListedPage extends PageLink {
  file: string;
}

function listPage(slug: string, name: string, about: string, file = `docs/${slug}.md`): ListedPage {
  return { slug, name, about, file };
}

/** The pages for one purpose. A guide shows a task, and a reference page is for looking something up. */
interface Group {
  title: string;
  about: string;
  guides: readonly ListedPage[];
  reference: readonly ListedPage[];
}

// biome-ignore format: a table
/** The groups of the index and the navigation. */
export const GROUPS: readonly Group[] = [
  {
    title: "Look up a message",
    about: "See what each byte means.",
    guides: [],
    reference: [
      listPage("look-up-decode-encode", "Looking up, decoding and encoding", "Use `show`, `explain`, `decode`, `encode` and `diff`, also with your own schemas."),
    ],
  },
  {
    title: "Find the wrong byte",
    about: "Decode your own bytes, or a broker's response.",
    guides: [
      listPage("fix-an-encoder", "Fix an encoder", "Find two mistakes in a request's bytes, and keep them fixed."),
      listPage("send", "Ask a broker", "Send a request with `kwire send`, and see what a broker supports."),
      listPage("wireshark", "Wireshark", "Set up the plugin, and filter Kafka traffic."),
    ],
    reference: [],
  },
  {
    title: "Test your implementation",
    about: "Check a broker, a cluster, a codec or a client, in any language.",
    guides: [
      listPage("test-a-broker", "Test a broker", "Check whether your broker, proxy or mock responds like Kafka."),
      listPage("test-a-cluster", "Test a cluster", "Kill and pause its nodes, and see what clients lose."),
      listPage("codecs", "Test a codec", "Run test vectors through your encoder and decoder."),
      listPage("clients", "Test a client", "Check whether your producer and consumer keep their records when Kafka fails."),
      listPage("adapters", "Write an adapter", "Connect a client library to the checks."),
      listPage("write", "Write a client or a broker", "What to read, build and check in each step."),
    ],
    reference: [
      listPage("broker-checks", "Broker checks", "Results, restarts and crashes, and what isn't checked."),
      listPage("failover", "Failover checks", "What a cluster must keep when one node fails."),
      listPage("codecs-reference", "Codec checks", "A codec adapter's replies, and the format of test vectors."),
      listPage("clients-reference", "Client checks", "Results, random faults with `--explore`, and limits."),
      listPage("adapters-reference", "The adapter contract", "What a client's adapter reads and prints."),
      listPage("cases", "Case files", "Describe faults for a client in a few lines."),
      listPage("ci", "Checks in CI", "Baselines and known failures, for each kind of test."),
    ],
  },
  {
    title: "Troubleshoot",
    about: "Start from an error, a cluster or a capture, or run your application under faults.",
    guides: [
      listPage("errors", "Explain an error", "Get the cause of a pasted error or a whole log with `kwire explain`."),
      listPage("diagnose", "Diagnose a cluster or a capture", "Find out why you can't connect, why a group lags, or who causes a problem."),
      listPage("captures", "Read a capture", "Find errors and slow requests with `kwire capture`, and check clients before an upgrade."),
      listPage("records", "Follow a record", "Find a record by its key, and decode JSON, Avro and Protobuf."),
      listPage("tls", "Read TLS traffic", "Decrypt TLS with a key log."),
      listPage("log-files", "Read a broker's files", "Check segments and indexes with `kwire log`."),
      listPage("test-an-application", "Run an application under faults", "See whether your service loses or repeats records when Kafka fails."),
      listPage("tap-in-tests", "The tap in your tests", "Give each test its own faults, in vitest, JUnit or pytest."),
    ],
    reference: [
      listPage("client-problems", "Defaults and known problems of client libraries", "How a library loses records, and how to avoid it."),
      listPage("tap-verdicts", "Verdicts of the tap", "What a test must assert, and when it passes."),
      listPage("tap", "Inject faults", "Watch traffic with `kwire tap`, and inject errors, latency or outages with rules and scenarios."),
      listPage("client-faults", "What clients do", "Four producers under ten faults, measured.", "bench/client-faults.md"),
    ],
  },
  {
    title: "Use TypeScript",
    about: "Read and write the protocol in your own programs.",
    guides: [
      { ...listPage("library", "Use the library", "Send a typed request, and write a proxy that renames topics."), aliases: ["write a proxy"] },
      listPage("existing-client", "Speed up an existing client", "Put kwire's record codecs into a client, without a dependency."),
    ],
    reference: [listPage("library-reference", "Library details", "Types, records, memory, other runtimes and generated codecs.")],
  },
  {
    title: "General",
    about: "What all commands share.",
    guides: [listPage("install", "Install", "Install the package, and open the site with `kwire serve`.")],
    reference: [
      listPage("terms", "Terms and exit codes", "What kwire's words and exit codes mean."),
      listPage("connect", "Connect to a cluster", "Set addresses, certificates and logins with `--config`."),
      listPage("output-formats", "Output formats", "The keys of `--json`, and the columns of `--ndjson` and `--parquet`."),
      listPage("security", "Security", "What kwire sends, what it hides, and its limits.", "SECURITY.md"),
      listPage("performance", "Benchmarks", "Figures for performance and accuracy, with their methods.", "bench/README.md"),
      listPage("changelog", "Changelog", "What stays stable, and what you must change for a new release.", "CHANGELOG.md"),
    ],
  },
];

/** The page that lists the commands. It is generated from their help. */
export const COMMAND_INDEX: PageLink = {
  slug: "commands",
  name: "Commands and flags",
  about: "The usage, flags and examples of each command.",
  aliases: ["CLI", "commands", "command line"],
};

/** One half of the manual. */
interface Part {
  title: string;
  about: string;
  groups: { title: string; pages: readonly PageLink[] }[];
}

/** The guides, then the reference, as the index, the menu and llms.txt list them. Their titles differ from the site's sections. */
export const PARTS: readonly Part[] = [
  { title: "Tasks", about: "Follow a guide to get a job done.", groups: listGroups("guides") },
  {
    title: "Details",
    about: "Look up a flag, a result, a format or a limit.",
    groups: [{ title: "Command line", pages: [COMMAND_INDEX] }, ...listGroups("reference")],
  },
];

function listGroups(kind: "guides" | "reference"): Part["groups"] {
  return GROUPS.map((group) => ({ title: group.title, pages: group[kind] })).filter(({ pages }) => pages.length > 0);
}

/** Every page of the manual that has a Markdown file. */
export const PAGES: readonly ListedPage[] = GROUPS.flatMap(({ guides, reference }) => [...guides, ...reference]);
