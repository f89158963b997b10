// The manual's table of contents. A test checks that the README has the same groups and pages, and `kwire --help` the same groups.

/** A Markdown file of the repository that the site shows at `docs/SLUG/`. */
export interface ListedPage {
  slug: string;
  name: string;
  /** Code is in backticks. */
  about: string;
  file: string;
}

function listPage(slug: string, name: string, about: string, file = `docs/${slug}.md`): ListedPage {
  return { slug, name, about, file };
}

/** The pages for one purpose. */
interface Group {
  title: string;
  about: string;
  pages: readonly ListedPage[];
}

/** The groups of the index and the navigation. */
export const GROUPS: readonly Group[] = [
  {
    title: "Look up a message",
    about: "See what each byte means, and use the messages in your code.",
    pages: [
      listPage("install", "Install", "Install the package, and open the site with `kwire serve`."),
      listPage("learn", "Where to start", "Your first steps with the protocol."),
      listPage("library", "Use TypeScript", "Encode and decode typed messages, or generate codecs."),
      listPage("schemas", "Forks and custom schemas", "Use your own messages with `--add-schemas` or `--schemas`."),
    ],
  },
  {
    title: "Find the wrong byte",
    about: "Decode your own bytes, or a broker's response.",
    pages: [
      listPage("command", "Decode and encode", "Look up, compare and explain messages with the `kwire` CLI."),
      listPage("send", "Ask a broker", "Send a request with `kwire send`, and see what a broker supports."),
      listPage("wireshark", "Wireshark", "Set up the plugin, and filter Kafka traffic."),
    ],
  },
  {
    title: "Test your implementation",
    about: "Check a broker, a codec or a client, in any language.",
    pages: [
      listPage("conformance", "Test a broker", "Check whether your broker, proxy or mock responds like Kafka."),
      listPage("durability", "Restarts and crashes", "What a broker must keep after SIGTERM and SIGKILL."),
      listPage("codecs", "Test a codec", "Run test vectors through your encoder and decoder."),
      listPage(
        "clients",
        "Test a client",
        "Check whether your producer and consumer keep their records when Kafka fails.",
      ),
      listPage("adapters", "Write an adapter", "Connect a client library to the checks."),
      listPage("cases", "Write a case", "Describe faults for a client in a few lines."),
      listPage("write", "Write a client or a broker", "What to read, build and check in each step."),
      listPage(
        "implement",
        "Test as you build",
        "Compare your codec with kwire's, find mistakes in your traffic, and catch regressions.",
      ),
    ],
  },
  {
    title: "Troubleshoot",
    about: "Start from an error, a cluster or a capture, or run your application under faults.",
    pages: [
      listPage("errors", "Explain an error", "Get the cause of a pasted error or a whole log with `kwire explain`."),
      listPage("cluster", "Diagnose a cluster", "Find out why you can't connect, or why a group lags."),
      listPage("diagnose", "Diagnose a capture", "Find what is wrong, who causes it, and how to fix it."),
      listPage("captures", "Read a capture", "Find errors and slow requests with `kwire capture`."),
      listPage("records", "Follow a record", "Find a record by its key, and decode JSON, Avro and Protobuf."),
      listPage("tls", "Read TLS traffic", "Decrypt TLS with a key log."),
      listPage("log-files", "Read a broker's files", "Check segments and indexes with `kwire log`."),
      listPage("verdict", "Get a verdict", "Run your service under faults, and say what you expect."),
      listPage("scenarios", "Scenarios", "Choose the failures: outages, rebalances, crashes or many at once."),
      listPage("tap", "Inject faults", "Watch traffic with `kwire tap`, and inject errors, latency or outages."),
      listPage("tap-in-tests", "The tap in your tests", "Give each test its own faults, in vitest, JUnit or pytest."),
      listPage(
        "client-faults",
        "What clients do",
        "Four producers under ten faults, measured.",
        "bench/client-faults.md",
      ),
    ],
  },
  {
    title: "Appendix",
    about: "What all commands share.",
    pages: [
      listPage("terms", "Terms and exit codes", "What kwire's words and exit codes mean."),
      listPage("connect", "Connect to a cluster", "Set addresses, certificates and logins with `--config`."),
      listPage("tables", "Output formats", "The keys of `--json`, and the columns of `--ndjson` and `--parquet`."),
      listPage("security", "Security", "What kwire sends, what it hides, and its limits.", "SECURITY.md"),
      listPage(
        "performance",
        "Benchmarks",
        "Figures for performance and accuracy, with their methods.",
        "bench/README.md",
      ),
      listPage("upgrading", "Upgrading", "What you must change for a new release."),
    ],
  },
];

/** Readers reach these pages through links and the search. */
const BACKGROUND: readonly ListedPage[] = [
  listPage(
    "writes",
    "How kwire follows a write",
    "One batch through a timeout, a retry and a truncation.",
    "src/troubleshoot/ledger/writes/README.md",
  ),
  listPage(
    "diagnosis",
    "How a diagnosis is made",
    "What a capture covers, and how profiles are estimated.",
    "src/troubleshoot/diagnosis/README.md",
  ),
  listPage(
    "judging",
    "How the tap judges",
    "The rules for duplicates, groups and transactions.",
    "src/troubleshoot/verdict/README.md",
  ),
  listPage("proxy", "What the tap changes", "Addresses, connections and recordings.", "src/troubleshoot/tap/README.md"),
  listPage(
    "config",
    "How settings are read",
    "The formats of Java and kcat, and config providers.",
    "src/live/client/config/README.md",
  ),
  listPage("changelog", "Changelog", "What each release adds and corrects.", "CHANGELOG.md"),
];

/** Every page of the manual. */
export const PAGES: readonly ListedPage[] = [...GROUPS.flatMap(({ pages }) => pages), ...BACKGROUND];
