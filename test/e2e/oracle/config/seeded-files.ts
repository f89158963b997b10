import { fc } from "../../../fast-check.ts";

const oneOf = <Value>(...values: Value[]): fc.Arbitrary<Value> => fc.constantFrom(...values);
const joined = (...parts: fc.Arbitrary<string>[]): fc.Arbitrary<string> =>
  fc.tuple(...parts).map((texts) => texts.join(""));
const textOf = (characters: Iterable<string>): fc.Arbitrary<string> =>
  fc.string({ unit: oneOf(...characters), minLength: 1, maxLength: 10 });
const rarely = (usual: fc.Arbitrary<string>, rare: fc.Arbitrary<string>): fc.Arbitrary<string> =>
  fc.oneof({ arbitrary: usual, weight: 12 }, rare);

const UNDECLARED = `\${a:b}`;
const lineEnd = oneOf("\n", "\n", "\r\n", "\r");
const noise = oneOf(
  "",
  " \t",
  "# für \\",
  "! a=b",
  "[default]",
  "// dev",
  "=====",
  "x[acks]=all",
  "größe=1",
  "a.B$C W",
);

/** Writes a setting in one of the ways that `Properties.load` reads. */
function javaLine(key: string, value: fc.Arbitrary<string>): fc.Arbitrary<string> {
  const separator = oneOf("=", "=", " = ", ":", " ", "\t:\f");
  const breaks = fc.array(fc.nat(300), { maxLength: 3 });
  const line = fc
    .tuple(separator, value, fc.boolean(), breaks, lineEnd)
    .map(([between, text, escapes, places, end]) => {
      let escaped = text.replaceAll("\\", "\\\\").replaceAll("\n", "\\n");
      if (escapes) escaped = escaped.replace(/[:=#!]/g, "\\$&").replace(/[^\0-~]/g, unicodeEscape);
      let written = key + between + escaped;
      for (const place of places) {
        const canBreak = place > 0 && /^[^\\\s]{2}$/.test(written.slice(place - 1, place + 1));
        if (canBreak) written = `${written.slice(0, place)}\\${end}  ${written.slice(place)}`;
      }
      return written + end;
    });
  return joined(noise, lineEnd, oneOf("", " ", "\t"), line);
}

function unicodeEscape(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
}

/**
 * Returns files for Java, with a few that it refuses.
 * @param variables `${…}` that have a value
 */
export function javaFiles(seed: number, count: number, variables: string[]): Promise<Buffer[]> {
  const content = textOf([
    ..."abXY09 =:;#!/*$-_.,üé€",
    "\\\\",
    '\\"',
    "\\'",
    "\\101",
    "\\t",
    "\\u",
    UNDECLARED,
    ...variables,
  ]);
  const word = joined(oneOf("a", "_", "$", "é"), textOf("ab09.-_$"));
  const quoted = fc.tuple(oneOf('"', "'"), content).map(([quote, text]) => quote + text + quote);
  const value = rarely(fc.oneof(quoted, quoted, word), oneOf("123", "a/b", "-a", "a+b", '"open'));
  const gap = oneOf(" ", " ", "\t ", ' /* password="old" */ ', ' // username="bob"\n', " / a=b\n");
  const option = (name: string) => joined(gap, oneOf(name, name, `"${name}"`), oneOf("=", " = "), value);
  const other = fc.oneof(oneOf(""), option("old-password"), option("$username"), option("password"));
  const jaas = joined(
    oneOf("org.apache.kafka.common.security.plain.PlainLoginModule "),
    rarely(oneOf("required", "REQUISITE", '"optional"'), oneOf("needed")),
    other,
    option("username"),
    option("password"),
    other,
    rarely(oneOf(";", " ; ", '; // username="bob" password="x"'), oneOf("; Other required;", " debug=true")),
  );
  const provider = (name: string, type: string): string =>
    `config.providers.${name}.class=org.apache.kafka.common.config.provider.${type}ConfigProvider\n`;
  const lines = fc.tuple(
    javaLine("bootstrap.servers", oneOf("a:1", "a:1,b.example:9092", " a:1 , [::1]:2 ")),
    javaLine("security.protocol", oneOf("SASL_PLAINTEXT", "sasl_plaintext ")),
    javaLine("sasl.mechanism", oneOf("PLAIN")),
    javaLine("client.id", joined(oneOf("c"), textOf("ab \\:=#ü"))),
    javaLine("sasl.jaas.config", jaas),
    oneOf(`config.providers=env,file\n${provider("env", "EnvVar")}${provider("file", "File")}`),
  );
  const text = lines.chain((all) => fc.shuffledSubarray(all, { minLength: all.length })).map((all) => all.join(""));
  const bytes = fc
    .tuple(text, oneOf<BufferEncoding>("utf8", "latin1"))
    .map(([all, encoding]) => Buffer.from(all, encoding));
  return fc.sample<Buffer>(bytes, { seed, numRuns: count, plugins: [fc.unbiased()] });
}

/** Returns files for kcat. */
export function kcatFiles(seed: number, count: number): Promise<string[]> {
  const value = joined(oneOf("", " "), oneOf("a"), textOf([..."ab09 =:#!\\\"'ü€", "\\n", "\\:", "\\=", UNDECLARED]));
  const line = (key: string, text: fc.Arbitrary<string>) =>
    joined(oneOf("", "\n", "# für \\\n", "  "), oneOf(`${key}=`), text, oneOf("\n", "\r\n", " \n"));
  const lines = fc.tuple(
    line("bootstrap.servers", oneOf("a:1", "a\\:1,b:2")),
    line("metadata.broker.list", oneOf("c:3")),
    line("security.protocol", oneOf("sasl_plaintext", "SASL_PLAINTEXT")),
    line("sasl.mechanism", oneOf("PLAIN")),
    line("sasl.mechanisms", oneOf("SCRAM-SHA-256")),
    line("client.id", value),
    line("sasl.username", value),
    line("sasl.password", value),
  );
  const text = lines.chain((all) => fc.shuffledSubarray(all, { minLength: all.length })).map((all) => all.join(""));
  return fc.sample<string>(text, { seed, numRuns: count, plugins: [fc.unbiased()] });
}
