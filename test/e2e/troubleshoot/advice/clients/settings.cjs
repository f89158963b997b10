// @ts-nocheck: the packages are only installed where this runs.
// Gives settings to a Node client, which then writes a record or joins a group: node settings.cjs FOLDER LIBRARY JOBS
// Both libraries ignore names that they don't know, so this program checks them.
const { once } = require("node:events");
const { readFileSync } = require("node:fs");
const { createRequire } = require("node:module");
const { createServer } = require("node:net");
const { setTimeout } = require("node:timers/promises");
const { inspect } = require("node:util");

const [folder, library, jobs] = process.argv.slice(2);
const load = createRequire(`${folder}/`);
const base64 = (value) => Buffer.from(JSON.stringify(value)).toString("base64url");
const TOKEN = `${base64({ alg: "none" })}.${base64({ sub: "alice", exp: Math.floor(Date.now() / 1000) + 3600 })}.`;
const topic = "settings";

/** Runs the code of each value. It can use `names`. */
function evaluated(values, names) {
  const scope = { ...names, readFileSync };
  const evaluate = (code) => new Function(...Object.keys(scope), `return (${code})`)(...Object.values(scope));
  return Object.fromEntries(Object.entries(values).map(([name, code]) => [name, evaluate(code)]));
}

async function kafkajs({ role, address, values }, groupId) {
  const { Kafka, CompressionTypes, PartitionAssigners } = load("kafkajs");
  const settings = evaluated(values, {
    CompressionTypes,
    PartitionAssigners,
    provider: async () => ({ value: TOKEN }),
  });
  const unread = new Set(Object.keys(settings));
  const watched = (others) =>
    new Proxy(others, {
      get(_, name) {
        unread.delete(name);
        return settings[name] ?? others[name];
      },
    });
  const kafka = new Kafka(watched({ brokers: [address], logLevel: 0 }));
  const client = role === "producer" ? kafka.producer(watched({})) : kafka.consumer(watched({ groupId }));
  try {
    await client.connect();
    if (role === "producer") await client.send(watched({ topic, messages: [{ value: "a" }] }));
    else await client.subscribe(watched({ topic }));
    // This waits for the group, so it is left out unless it has to read a setting.
    if (role === "consumer" && unread.size > 0) await client.run(watched({ eachMessage: async () => {} }));
  } finally {
    await client.disconnect();
  }
  if (unread.size > 0) throw new Error(`unknown setting ${[...unread]}`);
}

async function platformatic({ role, address, values }, groupId) {
  const own = load("@platformatic/kafka");
  const { roundRobinAssigner, stringSerializer, stringDeserializer } = own;
  const provider = async () => TOKEN;
  const settings = evaluated(values, { roundRobinAssigner, stringSerializer, stringDeserializer, provider });
  const schemas = [own.baseOptionsSchema, role === "producer" ? own.produceOptionsSchema : own.consumeOptionsSchema];
  if (role === "consumer") schemas.push(own.consumerOptionsSchema);
  // The schemas leave out these two, so their effect shows that they exist.
  const { requestTimeout, serializers, ...others } = settings;
  if (requestTimeout !== undefined) await expectTimeout(own.Producer);
  for (const name of Object.keys(others))
    if (!schemas.some(({ properties }) => name in properties)) throw new Error(`unknown setting ${name}`);
  const options = { clientId: groupId, bootstrapBrokers: [address], strict: true, ...settings };
  const client = role === "producer" ? new own.Producer(options) : new own.Consumer({ groupId, ...options });
  const value = serializers ? "a" : Buffer.from("a");
  // These two belong to a call.
  const { acks, fallbackMode } = settings;
  try {
    if (role === "producer") await client.send({ acks, messages: [{ topic, value }] });
    else await client.consume({ fallbackMode, topics: [topic], maxWaitTime: 100 });
  } finally {
    await (role === "producer" ? client.close() : client.close(true));
  }
}

/** Shows that `requestTimeout` ends the wait for a server that never responds. By default, that takes 30 s. */
async function expectTimeout(Producer) {
  const server = createServer((socket) => socket.on("error", () => {}).resume());
  await once(server.listen(0, "127.0.0.1"), "listening");
  const bootstrapBrokers = [`127.0.0.1:${server.address().port}`];
  const client = new Producer({ clientId: "impatient", bootstrapBrokers, requestTimeout: 100, retries: 0 });
  const failure = client.metadata({ topics: [topic] }).catch((error) => inspect(error, { depth: 9 }));
  const result = await Promise.race([failure, setTimeout(20_000, "")]);
  server.close();
  if (!result.includes("Request timed out")) throw new Error(`unknown setting requestTimeout ${result}`);
}

(async () => {
  const start = { kafkajs, platformatic }[library];
  for (const [i, job] of JSON.parse(jobs).entries())
    console.log(
      await start(job, `${library}-${i}`).then(
        () => "ok",
        (error) => JSON.stringify(error.message),
      ),
    );
  process.exit();
})();
