// No secret of a pasted text is shown again, and ordinary messages stay readable.
import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { kwire } from "../../cli/run.ts";
import { fc } from "../../fast-check.ts";
import { sampleSize } from "../../long.ts";
import { JSON_DOCUMENTS, PREFIXES, RECORDS } from "./saved-forms.ts";

const catalog = defaultCatalog();
const pick = fc.constantFrom;

const traceOf = (message: string, wrapper = "org.apache.kafka.connect.errors.ConnectException"): string[] => [
  "2026-03-01 10:00:02,200 ERROR c.e.Orders - The record failed",
  `${wrapper}: see the cause`,
  "\tat com.example.Orders.handle(Orders.java:10)",
  `Caused by: java.lang.IllegalStateException: ${message}`,
  "\tat com.example.Stock.take(Stock.java:42)",
];

/** Everything that the library returns, with its bytes as text and as base64. */
function shown(text: string): string {
  const { bytes = new Uint8Array(0), verdicts, notes } = explain(catalog, text);
  const sentences = verdicts.map(({ title, why, faults, advice, situation }) => [
    title,
    why,
    faults,
    advice,
    situation,
  ]);
  return JSON.stringify([
    sentences,
    notes,
    ...(["latin1", "base64", "hex"] as const).map((to) => Buffer.from(bytes).toString(to)),
  ]);
}

const NAMES =
  `password PASSWORD passwd pwd pass db_pass dbPass dbpass DBPASS storepass keystorepass basicauth creds sasl.password ssl.key.password passphrase secret client_secret
  secretKey aws.secret.access.key AWS_SECRET_ACCESS_KEY token tokenValue refresh_token X-Auth-Token credentials apiKey api_key
  x-api-key AccountKey SharedAccessKey private.key ssl.keystore.key sig X-Amz-Signature Authorization Cookie auth
  basic.auth.user.info sasl.jaas.config Passwort contraseña пароль 密码`.split(/\s+/);
const PAIRS: readonly ((name: string, value: string) => string)[] = [
  (name, value) => `${name}=${value}`,
  (name, value) => `${name} = "${value}"`,
  (name, value) => `${name}: ${value}`,
  (name, value) => `${name}：${value}`,
  (name, value) => `{"${name}":"${value}"}`,
  (name, value) => `{'${name}' => '${value}'}`,
  (name, value) => `<${name}>${value}</${name}>`,
  (name, value) => `db/shop?user=app&${name}=${value}&ssl=true`,
];
const SENTENCES: readonly ((value: string) => string)[] = [
  (value) => `no login with password '${value}'`,
  (value) => `the password is ${value}`,
  (value) => `wrong password for user app: ${value}`,
  (value) => `"${value}" is not a valid password`,
  (value) => `Invalid value ${value} for configuration sasl.password`,
  (value) => `<property name="password" value="${value}"/>`,
  (value) => `[{"name":"DB_PASSWORD","value":"${value}"}]`,
  (value) => `run --password ${value}`,
  (value) => `curl -u app:${value} registry`,
  (value) => `Bearer ${value}`,
  (value) => `no route to https://app:${value}@registry:8081/subjects`,
  (value) => `no route to redis://:${value}@cache`,
  (value) => `app:${value}@tcp(db:3306)/shop`,
  (value) => `CREATE USER app IDENTIFIED BY '${value}'`,
  (value) => `-----BEGIN RSA PRIVATE KEY----- ${value} -----END RSA PRIVATE KEY-----`,
  (value) => `settings {clave="${value}"}`,
];
const signs = (write: (code: number) => string) => (text: string) =>
  text.replace(/[^\w\s\x80-\uffff]/g, (sign) => write(sign.charCodeAt(0)));
const ESCAPES: readonly ((text: string) => string)[] = [
  (text) => JSON.stringify(text).slice(1, -1),
  signs((code) => `\\u00${code.toString(16)}`),
  signs((code) => `%${code.toString(16).toUpperCase()}`),
  signs((code) => `&#${code};`),
  (text) => text.replaceAll("&", "&amp;").replaceAll('"', "&quot;").replaceAll("<", "&lt;").replaceAll(">", "&gt;"),
  (text) => text.replaceAll('"', '""'),
  (text) => text.replaceAll("s", "\\u0073"),
];
const PLACES: readonly ((message: string) => string)[] = [
  (message) => message,
  (message) => `ERROR ${message}`,
  (message) => `GET /login ${message}`,
  (message) => `Error reading field 'topics': ${message}`,
  (message) => traceOf(message).join("\n"),
  (message) => traceOf(message, "com.example.ShopException").join(" "),
  (message) => JSON.stringify({ level: "ERROR", stack: traceOf(message).join("\n") }),
  ...Object.values({ ...PREFIXES, ...RECORDS, ...JSON_DOCUMENTS }).map(
    (save) => (message: string) => save(traceOf(message)),
  ),
];
const place = fc.oneof(pick(...PLACES.slice(0, 7)), pick(...PLACES));
const escapes = fc.array(pick(...ESCAPES), { maxLength: 3 });

describe("a planted secret isn't shown", () => {
  // Each has "qzx" in its parts. Some look like words, an address or bytes.
  const value = pick(
    "qzxword",
    "Zq9qzxXyZ",
    "qzx two qzx",
    "p@qzx/&qzx;,qzx",
    "qzx.example:9092",
    "12#qzx",
    "qzxA".repeat(11).concat("qzx="),
  );
  const pair = fc.tuple(pick(...PAIRS), pick(...NAMES), value).map(([write, name, own]) => write(name, own));
  const sentence = fc.tuple(pick(...SENTENCES), value).map(([write, own]) => write(own));

  test("after a word or in a place that marks it, however it's escaped and saved", async () => {
    // An unknown name marks nothing, so its value can count as an address or as bytes.
    const marked = fc.oneof(pair, sentence).filter((text) => !/clave="qzx[.A]/.test(text));
    await fc.assert(
      fc.property(marked, escapes, place, (message, own, put) => {
        expect(shown(put(own.reduce((text, write) => write(text), message)))).not.toContain("qzx");
      }),
      { numRuns: sampleSize({ slow: 500, long: 2_000 }) },
    );
  });

  test.each([
    ["storepass: 48291", "48291"],
    ["passwordError=hunterzz", "hunterzz"],
    ["storepass hunterzz", "hunterzz"],
    ["for client clientSecret hunterzz", "hunterzz"],
    ["admin:hunterzz@DB.EXAMPLE.COM", "hunterzz"],
    ["scott/hunterzz@ORCL.WORLD", "hunterzz"],
    ["mysql -uroot -phunterzz", "hunterzz"],
    ["rejected sk_live_hunterzz", "hunterzz"],
    ["rejected EW3YvP4q!Bp3", "4q!Bp3"],
    ["rejected xwgfjnrfbwvhiycv", "xwgfj"],
  ])("in %s", (message, secret) => expect(shown(traceOf(message).join("\n"))).not.toContain(secret));

  test("if it only looks random", async () => {
    const key = fc
      .tuple(fc.noBias(fc.uint8Array({ minLength: 24, maxLength: 48 })), pick("base64", "base64url", "hex" as const))
      .map(([bytes, encoding]) => Buffer.from(bytes).toString(encoding));
    const lead = pick("rejected ", "got 'ghp_", "Basic ", "https://hooks.example/services/", '{"x":"');
    await fc.assert(
      fc.property(key, lead, pick(...PLACES.slice(4)), (own, before, put) => {
        expect(shown(put(`${before}${own}`))).not.toContain(own.slice(4, 12));
      }),
      { numRuns: 500, endOnFailure: true },
    );
  });

  test.each([[[]], [["--json"]], [["--brief"]]])("by the command with %j", async (flags) => {
    for (const message of ["user\\u003dapp\\u0026password\\u003dZq9planted", "aws.secret.access.key=Zq9planted"]) {
      const { stdout, stderr } = await kwire(["explain", ...flags], traceOf(message).join("\n"));
      expect(stdout).toContain("Connect");
      expect(stdout + stderr).not.toContain("planted");
    }
  });

  test.each([
    "sasl:\n  password: |\n    00aa11bb22cc33dd44ee55ff6677\n",
    `-----BEGIN PRIVATE KEY-----\n${"00aa11bb22cc33dd44ee55ff6677aabb\n".repeat(3)}-----END PRIVATE KEY-----`,
  ])("as bytes, if it has lines of its own: %j", (text) => expect(explain(catalog, text).bytes).toBeUndefined());
});

describe("ordinary text stays readable", () => {
  test.each([
    "stock-below-zero",
    'Cannot invoke "com.example.Order.getCustomerIdOrNull()" because "order" is null',
    "Connection to db-7d9f8b6c54-x2x9k.shop.svc:5432 refused",
    "no route to https://registry.example:8081/subjects/orders-value/versions/latest",
    "no handler for topic password-resets at offset 1234567890123",
    "lookup failed for token-service.shop:8443 after 30000 ms",
    "com.example.auth.BadCredentialsException: Bad credentials",
    "The token has expired.",
    "/etc/kafka/secrets/client.truststore.jks (No such file or directory)",
    "no ticket for kafka/broker1.example.com@EXAMPLE.COM",
    "rejected: topic=orders.v2, partition=3, retries=5, status=CLOSED",
    "no access to sun.security.ssl.X509TrustManagerImpl.checkServerTrusted",
    "cannot read /var/lib/kafka/data/orders-0/00000000000000000000.log",
    "ERROR: duplicate key value violates unique constraint orders_pkey",
    "Cannot assign com.example.Order@1b6d3586 to a field",
    "库存不足，订单 A-17 失败",
  ])("%s", (message) => {
    const { why } = explain(catalog, traceOf(message).join("\n")).verdicts[0]!;
    expect(why).toContain(`The root cause is ${JSON.stringify(`java.lang.IllegalStateException: ${message}`)}.`);
  });

  test.each([
    "WARN [Consumer clientId=token-app, groupId=secret-santa] Connection to node -1 (tokens.shop/10.0.0.7:9092) could not be established.",
    '{"level":"ERROR","logger":"kafkajs","message":"odd credentials x","broker":"tokens.shop:9092"}',
  ])("a secret's word doesn't hide the address in %s", (line) => expect(shown(line)).toContain("tokens.shop:9092"));

  test("a frame after a secret's word is still decoded", () => {
    const { title } = explain(catalog, "before the token: 0000000e 0012 0000 00000001 0004 64656d6f").verdicts[0]!;
    expect(title).toContain("ApiVersions request v0");
  });
});

describe("the facts of a line", () => {
  const SPRING = "2026-03-01 10:00:00 ERROR o.s.k.s.LoggingProducerListener - Exception thrown when sending a message";

  test.each([
    [
      `${SPRING} with key='a' and payload='b' to topic orders:\nNot authorized to access topics: [orders]`,
      "--topic orders",
    ],
    [
      "ERROR [token-refresh-1] [Consumer clientId=c, groupId=billing] Not authorized to access group: billing",
      "--group billing",
    ],
    ['KafkaError{code=TOPIC_AUTHORIZATION_FAILED,val=29,str="Broker: Topic authorization failed"}', "--topic TOPIC"],
    [
      `${SPRING} with key='null' and payload='{"size": 900000000}' to topic orders:\nRecordTooLargeException: The message is 1500000 bytes when serialized which is larger than 1048576, which is the value of the max.request.size configuration.`,
      "2097152",
    ],
  ])("come from Kafka's part of %j", (text, fact) => expect(shown(text)).toContain(fact));

  test("a log that begins in the middle of a trace isn't upside down", () => {
    const wrapped = traceOf(
      "widget broke",
      "org.apache.kafka.common.KafkaException: Failed to construct kafka consumer",
    );
    const timeout =
      "org.apache.kafka.common.errors.TimeoutException: Topic orders not present in metadata after 60000 ms.";
    expect(shown(["\tat com.example.A.c(A.java:2)", ...wrapped.slice(1), timeout].join("\n"))).toContain(
      "widget broke",
    );
  });
});
