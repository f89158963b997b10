// Results that need a broker: fault rules, the tap's control routes, `send`, and files of known failures.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { startExample } from "../live/client/brokers.ts";
import { dial, freePort } from "../troubleshoot/tap/sockets.ts";
import { type Run, resultOf } from "./result.ts";

const TOKEN = "release-test";
/** Requests of the client `shop` for the topic `orders`, without their size. */
const REQUESTS = {
  Metadata: "0003 0001 00000001 0004 73686f70 00000001 0006 6f7264657273",
  Produce: `0000 0003 00000002 0004 73686f70 ffff 0001 00007530 00000001 0006 6f7264657273 00000001 00000000 00000045
    0000000000000000 00000039 ffffffff 02 ebf1884b 0000 00000000 00000000000003e8 00000000000003e8
    ffffffffffffffff ffff ffffffff 00000001 0e000000010261 00`,
  Fetch: `0001 0004 00000003 0004 73686f70 ffffffff 00000000 00000000 00000001 00 00000001 0006 6f7264657273
    00000001 00000000 0000000000000000 00000045`,
};

/** Each rule gets three requests of its API. */
const RULES = [
  "Produce error=NOT_LEADER_OR_FOLLOWER",
  "Produce error=6 times=1",
  "Produce error=NOT_ENOUGH_REPLICAS skip=1 times=1",
  "Produce error=KAFKA_STORAGE_ERROR every=2",
  "Produce error=REQUEST_TIMED_OUT times=1",
  "Produce error=NOT_ENOUGH_REPLICAS after times=1",
  "Produce topic=orders partition=0 client-id=shop error=6 times=2",
  "Produce topic=refunds error=6",
  "Produce partition=1 error=6",
  'Produce client-id="another shop" error=6',
  "Produce since=2001-01-01 until=2002-01-01 error=6",
  "Produce delay=20ms",
  "Produce delay=20 after every=3",
  "Produce throttle=10ms times=1",
  "Produce disconnect times=1",
  "Produce disconnect after times=1",
  "Produce truncate times=1",
  "Produce truncate before times=1",
  "Produce wrong-crc times=1",
  "Fetch error=OFFSET_OUT_OF_RANGE times=1",
  "Fetch wrong-crc skip=2",
];

const ROUTES: [method: string, path: string, body?: string][] = [
  ["DELETE", "/faults"],
  ["POST", "/faults", "Heartbeat error=REBALANCE_IN_PROGRESS times=1"],
  ["POST", "/faults", '{"rule": "api=JoinGroup group=billing silence"}'],
  ["POST", "/faults", "Produce error=NO_SUCH_ERROR"],
  ["POST", "/faults", "Produce disconnect delay=1s"],
  ["GET", "/faults"],
  ["GET", `/faults/${RULES.length + 1}`],
  ["GET", `/faults/${RULES.length + 1}/wait?hits=1&timeoutMs=10`],
  ["GET", `/faults/${RULES.length + 1}/wait?hit=1`],
  ["DELETE", `/faults/${RULES.length + 1}`],
  ["GET", `/faults/${RULES.length + 1}`],
  ["PUT", "/faults"],
  ["DELETE", "/faults"],
];

const FAILING = "--only bytes/Metadata/v9 --only bytes/ApiVersions/v3";
/** The start of the names that `conformance` makes up, as text and as hex. */
const RANDOM_NAME = /kwire-conformance-\w{8}|6b776972652d636f6e666f726d616e63652d\w{16}/g;
/** `TAP` closes the connection at each Metadata request. */
const LINES = [
  "send ApiVersions 3 --to BROKER --json",
  "send Produce 9 --sample --to BROKER",
  "send Metadata 9 --to TAP",
  "diagnose --config IN/spring.yml --to BROKER --for 0 | exit",
  "diagnose --config IN/librdkafka-alias.conf --to BROKER --for 0 | exit",
  `conformance BROKER ${FAILING} --json`,
  `conformance TAP ${FAILING} --json`,
  `conformance TAP ${FAILING} --known-failures IN/known-failures.txt --json`,
  `conformance BROKER ${FAILING} --known-failures IN/known-failures.txt --json`,
  `conformance TAP ${FAILING} --skip bytes/Metadata --json`,
  "conformance BROKER --only no-such-check | exit",
  `test broker BROKER --suite 5 ${FAILING} --json`,
  `test broker TAP --suite 5 ${FAILING} --json`,
  `test broker TAP --suite 5 ${FAILING} --known-failures IN/known-failures.txt | exit`,
];

/** Each line runs with only its rule. */
const LINES_WITH_RULE = {
  "diagnose --to TAP --for 0 | exit": "Metadata disconnect skip=1 times=1",
  "compat --to TAP | exit": "Metadata disconnect times=1",
};

/** Each line runs on the example broker, with one text of its source replaced. */
const LINES_WITH_BUG: [line: string, bug: string, text: RegExp, replacement: string][] = [
  ["conformance FAULTY --only bytes/Fetch | exit", "null records", /records: new Uint8Array\(0\)/, "records: null"],
  [
    "conformance FAULTY --allow-changes --only bytes/FindCoordinator | exit",
    "a leaked port",
    /(?<=coordinator = .*)port/,
    "port: 1",
  ],
];

/** Sends a request on a new connection, and returns all bytes until the response is whole or the connection ends. */
async function exchange(address: string, api: keyof typeof REQUESTS): Promise<string> {
  const body = Buffer.from(REQUESTS[api].replace(/\s/g, ""), "hex");
  const socket = dial(address);
  socket.write(Buffer.concat([Buffer.from(body.length.toString(16).padStart(8, "0"), "hex"), body]));
  let bytes = Buffer.alloc(0);
  for await (const chunk of socket) {
    bytes = Buffer.concat([bytes, chunk]);
    if (bytes.length >= 4 && bytes.length === bytes.readInt32BE() + 4) return bytes.toString("hex");
  }
  return `${bytes.toString("hex")} closed`;
}

/**
 * Runs a tap in front of the example broker, and returns the results by what was done.
 * @param main the file of the command
 */
export async function liveResults(main: string, run: Run): Promise<Record<string, unknown>> {
  // The results were recorded with a broker that announces Produce from v3.
  using broker = await startExample("mock-broker", (source) => source.replace('api === "Produce" ? 0 : ', ""));
  const [tap, control] = [`127.0.0.1:${await freePort()}`, await freePort()];
  const args = [main, "tap", "--to", broker.to, "--listen", tap, "--control", `${control}`, "--quiet"];
  const child = spawn(process.execPath, args, { env: { ...process.env, KWIRE_TOKEN: TOKEN } });
  const exited = once(child, "exit");
  const results: Record<string, unknown> = {};
  const call = async (method: string, path: string, body?: string, token = TOKEN): Promise<unknown> => {
    // While a recorded command blocks this process, an idle connection would expire unnoticed.
    const options = { method, body: body ?? null, headers: { Authorization: `Bearer ${token}`, Connection: "close" } };
    const response = await fetch(`http://127.0.0.1:${control}${path}`, options);
    return { status: response.status, body: await response.json() };
  };
  try {
    for await (const line of createInterface(child.stderr)) if (line.startsWith("Control:")) break;
    child.stderr.resume();
    await exchange(tap, "Metadata");
    for (const rule of RULES) {
      await call("POST", "/faults", rule);
      const responses: string[] = [];
      for (let i = 0; i < 3; i++) responses.push(await exchange(tap, rule.startsWith("Fetch") ? "Fetch" : "Produce"));
      results[`rule ${rule}`] = { responses, rules: await call("DELETE", "/faults") };
    }
    for (const [index, route] of ROUTES.entries()) results[`route ${index}: ${route.join(" ")}`] = await call(...route);
    results["route with a wrong token"] = await call("GET", "/faults", undefined, "wrong");
    await call("POST", "/faults", "Metadata disconnect");
    for (const line of LINES) {
      const result = await resultOf(run, line.replace("BROKER", broker.to).replace("TAP", tap));
      const text = JSON.stringify(result).replaceAll(broker.to, "BROKER").replaceAll(tap, "TAP");
      results[line] = JSON.parse(text.replace(RANDOM_NAME, "NAME"));
    }
    for (const [line, rule] of Object.entries(LINES_WITH_RULE)) {
      await call("DELETE", "/faults");
      await call("POST", "/faults", rule);
      results[`${line} with ${rule}`] = await resultOf(run, line.replace("TAP", tap));
    }
    for (const [line, bug, text, replacement] of LINES_WITH_BUG) {
      using faulty = await startExample("mock-broker", (source) => source.replace(text, replacement));
      results[`${line} with ${bug}`] = await resultOf(run, line.replace("FAULTY", faulty.to));
    }
  } finally {
    child.kill();
    results["tap after SIGTERM"] = { code: (await exited)[0] };
  }
  return results;
}
