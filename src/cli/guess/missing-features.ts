// What people expect of kwire but don't get. Matching their words against the help would suggest a different job.
import { findPackagePath } from "../../live/package/index.ts";

/** Something that kwire doesn't do. */
export interface MissingFeature {
  /** Matches the arguments of a refused call, in lower case and joined with spaces. */
  call: RegExp;
  text: string;
  /** The closest commands that exist, each with what it does for this job. */
  commands: Record<string, string>;
}

const LANGUAGE = String.raw`(?:go|golang|python|py|rust|java|kotlin|scala|c|cpp|c\+\+|c#|csharp|ruby|php|swift|zig|elixir|erlang)(?: |$)`;

const MISSING_FEATURES: readonly MissingFeature[] = [
  {
    call: new RegExp(`^(?:generate|gen|codegen) (?:(?:.* )?--lang(?:uage)?[ =])?${LANGUAGE}`),
    text: "kwire only generates codecs in TypeScript.",
    commands: {
      "generate ts --help": "Generate those codecs.",
      "catalog --json": "Print all schemas, for your own generator.",
      "generate vectors --help": "Write test vectors for a codec in any language.",
    },
  },
  {
    call: new RegExp(`^(?:encode|show) (?:.* )?--(?:(?:lang|language|format|as)[ =])?${LANGUAGE}`),
    text: 'The command doesn\'t print bytes as source code. On the site, "Copy as" does that for Go, Rust, Java and Python.',
    commands: { serve: "Open the site." },
  },
  {
    call: /^(?:mock|fake|stub|serve (?:--)?mock)(?:-?(?:broker|server))?(?: |$)/,
    text: `kwire has no command that starts a mock broker. You can copy a small one from ${findPackagePath("examples/mock-broker.ts")}`,
    commands: {
      "test client --help": "Test a client library on a simulated cluster.",
      "tap --help": "Inject faults between your application and a real broker.",
      "test broker --help": "Check whether your own mock responds like Kafka.",
    },
  },
  {
    call: /^(?:(?:en|de)code )?(?:u?var(?:int|long)|zigzag) /,
    text: "kwire has no command that converts a single varint.",
    commands: {
      "show UNSIGNED_VARINT": "See how to write compact lengths and tags, with examples.",
      "show VARINT": "See how to write the signed numbers in records.",
    },
  },
  {
    call: /^(?:crc(?:-?32c?)?|checksum) /,
    text: "kwire has no command that computes the checksum of arbitrary bytes.",
    commands: {
      "gotchas crc-range": "See a record batch with its CRC-32C, to test your code.",
      "explain --help": "Check a whole record batch, including its CRC.",
    },
  },
  {
    call: /^errors (?:.* )?(?:--)?(?:no[nt]?-)?retr[iy]able(?: |$)/,
    text: "kwire has no filter for retriable errors.",
    commands: {
      errors: "List all errors. The last column says whether each is retriable.",
      "errors --json": "Print them with the key `retriable`, for a filter such as jq.",
    },
  },
];

/** Finds what a refused call asks for, if kwire is known to lack it. */
export function findMissingFeature(args: readonly string[]): MissingFeature | undefined {
  const line = args.join(" ").toLowerCase();
  return MISSING_FEATURES.find(({ call }) => call.test(line));
}
