// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are the placeholders of the files
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { KwireError } from "../../../src/core/error/index.ts";
import { jaasOf, openConfig, validateConfig } from "../../../src/live/client/index.ts";
import { randomOf } from "../../random.ts";

/** A program that `bench/settings/compare.ts` compares kwire with. */
export type Program = "spring" | "jaas" | "librdkafka" | "compose";
type Choose = <Item>(...items: Item[]) => Item;
/** The texts of files by name. kwire gets the first. */
type Files = Record<string, string>;

const ROLES = ["consumer", "producer", "admin"];
const LIBRDKAFKA = `acks=all|-1|1|ALL|leader|1001 request.required.acks=all|-1|0|1|-2 retries=0|3
  message.send.max.retries=0|3 max.in.flight=5|6 max.in.flight.requests.per.connection=1|6 linger.ms=0.5|2000
  queue.buffering.max.ms=1|2000 message.timeout.ms=0|1000|70000 delivery.timeout.ms=0|1000|60000
  compression.codec=lz4|ZSTD|inherit compression.type=gzip|none|zip fetch.message.max.bytes=1|9|0
  partition.assignment.strategy=range|range,roundrobin|cooperative-sticky|range,cooperative-sticky|sticky|Range
  partitioner=murmur2|fnv1a_random|default debug=conf|EOS,-msg|true queuing.strategy=fifo|lifo
  enable.gapless.guarantee=true|false queue.buffering.backpressure.threshold=1|2 transactional.id=t
  group.protocol=classic|consumer session.timeout.ms=9000|400000`.split(/\s+/);

function generateSpring(choose: Choose): Files {
  let count = 0;
  const drawSetting = (): [string, string] => {
    const prefix = `spring.kafka.${choose("", "", ...ROLES.map((role) => `${role}.`))}`;
    return choose<[string, string]>(
      ["spring.kafka.bootstrap-servers", `h:${++count}`],
      [prefix + choose("bootstrap-servers", "properties.bootstrap.servers"), `h:${count}`],
      [`${prefix}${choose("", "properties.")}security.protocol`, choose("PLAINTEXT", "SSL", "SASL_SSL")],
      [
        prefix + choose("ssl.trust-store-password", "properties.ssl.truststore.password"),
        choose(`p${count}`, `\${unset:-p${count}}`),
      ],
    );
  };
  const write = (name: string, first: [string, string][]): string => {
    const condition: [string, string] = ["spring.config.activate.on-profile", choose("a", "b", "!c", "a & b", "c,d")];
    const documents = choose([first], [first, [condition]]).map((fixed) => [
      ...new Map([...fixed, drawSetting(), drawSetting()]),
    ]);
    const isYaml = name.endsWith("ml");
    return documents
      .map((pairs) => pairs.map(([key, value]) => (isYaml ? `${key}: "${value}"\n` : `${key}=${value}\n`)).join(""))
      .join(isYaml ? "---\n" : "#---\n");
  };
  const drawName = (suffix: string): string => `application${suffix}.${choose("yml", "yaml", "properties")}`;
  const drawProfiles = (key: string): [string, string] => [
    `spring.profiles.${key}`,
    choose("a", "b", "a,c", "c,a", "d,b", "b,c,d"),
  ];
  const drawMore = (): [string, string] => drawProfiles(choose("include", "group.a", "group.b", "group.c", "default"));
  const main = drawName("");
  const files = {
    [main]: write(main, [
      ["spring.kafka.bootstrap-servers", "main:1"],
      ...ROLES.map((role): [string, string] => [`spring.kafka.${role}.client-id`, role]),
      drawProfiles(choose("active", "active", "default")),
      drawMore(),
      drawMore(),
    ]),
  };
  for (const name of ["", "-a", "-a", "-b", "-c", "-d"].map(drawName))
    files[name] ??= write(name, name.includes("-") ? [] : [drawMore()]);
  return files;
}

function generateJaas(choose: Choose): Files {
  const password = choose(
    '"a b"',
    "word",
    "a*b",
    '"ü#//"',
    '"a\\"\\101"',
    "a-b.c$",
    '"open\n',
    '"${x"',
    choose("'single'", "123", "a@b", "a/b", '"${PATH}"', "-a"),
  );
  const other = (): string =>
    choose(
      "",
      "",
      "",
      "",
      "",
      "",
      "",
      "Client { M optional; };",
      "Empty {};",
      choose("Other { M always; };", "Other { M required a='b'; };"),
    );
  const tokens = [
    other(),
    choose("KafkaClient", "KafkaClient", '"KafkaClient"'),
    "{",
    "a.PlainLoginModule",
    choose("required", "OPTIONAL"),
    'username="alice"',
    "password",
    "=",
    password,
    ";",
    "}",
    ";",
    other(),
  ];
  tokens.splice(
    choose(...tokens.keys()),
    choose(0, 0, 0, 0, 1),
    choose("", "// c\n", "/* } */", "/ c\n", choose("# c\n", ";", ",")),
  );
  return { "jaas.conf": choose("", "", "", choose("", "\ufeff")) + tokens.join(choose(" ", "\n", "\r\n")).trim() };
}

function generateLibrdkafka(choose: Choose): Files {
  const entries = new Set(["sasl.username=alice", choose("enable.idempotence=true|true|false", "client.id=c")]);
  while (entries.size < 5) entries.add(choose(...LIBRDKAFKA));
  return {
    "client.conf": [...entries]
      .map((entry) => entry.replace(/(?<==).*/, (values) => choose(...values.split("|"))))
      .join("\n"),
  };
}

function generateCompose(choose: Choose): Files {
  const drawPart = (operand: string): string => {
    const name = choose("PW_SET", "PW_SET", "PW_EMPTY", "PW_UNSET", "pw_set");
    const withOperator = `\${${name}${choose(":-", "-", ":-", ":?", "?", ":+", "+", ":")}${operand}}`;
    return choose(withOperator, withOperator, withOperator, `$${name}`, `\${${name}}`, choose("$$", `$\${${name}}`));
  };
  const password = `a${drawPart(choose("x-y", "", "${PW_UNSET:-z}", "$PW_SET"))}.${drawPart("w")}`;
  return {
    "compose.yml": `services:\n  app:\n    image: app\n    environment:\n      KAFKA_BROKERS: a:1\n      KAFKA_PASSWORD: "${password}"\n`,
    ".env": `PW_SET=${choose("v", "'v$w'", '"v w"')}\nPW_EMPTY=\n`,
  };
}

/** Writes each case into a folder of its own, and returns the paths for `--config`. */
export function writeSettings(program: Program, root: string, seed: number, count: number): string[] {
  const random = randomOf(seed);
  const generate = {
    spring: generateSpring,
    jaas: generateJaas,
    librdkafka: generateLibrdkafka,
    compose: generateCompose,
  }[program];
  return Array.from({ length: count }, (_, index) => {
    const folder = join(root, `${program}-${index}`);
    const files = Object.entries(generate((...items) => items[Math.floor(random() * items.length)]!));
    mkdirSync(folder);
    for (const [name, text] of files) writeFileSync(join(folder, name), text);
    return join(folder, files[0]![0]);
  });
}

/** Returns kwire's reading of a file, in the words that the bench gets from the real program. */
export function readWithKwire(program: Program, path: string): string {
  try {
    if (program === "jaas") return jaasOf(openConfig(undefined, { jaasFile: path })!).option("password") ?? "refused";
    if (program === "compose") return openConfig(path, {})!.get("sasl.password")!;
    if (program === "librdkafka")
      return validateConfig(openConfig(path, {})!).flaws.length > 0 ? "refused" : "accepted";
    const keys = ["bootstrap.servers", "security.protocol", "ssl.truststore.password"];
    const clients = ROLES.map((configSection) => openConfig(path, { configSection })!);
    return clients.flatMap((client) => keys.map((key) => client.get(key) ?? "null")).join(" ");
  } catch (error) {
    if (error instanceof KwireError) return "refused";
    throw error;
  }
}
