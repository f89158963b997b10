import { expect, onTestFinished, test } from "vitest";
import { relayTo } from "../../src/cli/server/broker-relay.ts";
import { startLocalServer } from "../../src/cli/server/local-server.ts";
import { type BrokerOptions, pinTarget, targetOf } from "../../src/live/client/index.ts";
import { startExample, startServer } from "../live/client/brokers.ts";
import { startShop } from "../troubleshoot/probe/shop.ts";

async function serve(broker: BrokerOptions, onFinished = onTestFinished) {
  const { entry, listener } = relayTo(await pinTarget(targetOf(broker)), { broker });
  const { url, close } = await startLocalServer(listener, { port: 0 });
  onFinished(close);
  const authorization = `Bearer ${/#(\w+)/.exec(entry)![1]}`;
  return (body?: string, { headers, ...init }: RequestInit = {}): Promise<Response> =>
    fetch(`${url}broker/diagnose`, {
      method: "POST",
      body: body ?? null,
      ...init,
      headers: { authorization, ...headers },
    });
}

/** Starts a broker that never responds, and counts its connections. */
async function silentBroker() {
  const counts = { opened: 0, closed: 0 };
  const { to, stop } = await startServer((socket) => {
    counts.opened++;
    socket.resume().on("close", () => counts.closed++);
  });
  onTestFinished(stop);
  return { counts, stop, ask: await serve({ to, timeoutMs: 60_000 }) };
}

async function linesOf(response: Response) {
  const text = await response.text();
  return text
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line));
}

test("a diagnosis sends its progress, then the report on the chosen topic", async () => {
  using broker = await startExample();
  const ask = await serve({ to: broker.to });
  const lines = await linesOf(await ask('{"topic":"missing","seconds":0}'));
  expect(lines[0]).toEqual({ progress: "Connecting" });
  const { statuses, findings } = lines.at(-1).report;
  expect(statuses[0]).toMatchObject({ part: "Connection", result: "ok" });
  expect(findings[0].summary).toContain("`missing`");
});

test.concurrent.for(["billing", "without-members"])(
  "advice and progress name the page's controls instead of the command's, for group %s",
  async (group, { onTestFinished }) => {
    using shop = await startShop();
    for (const [partition, commit] of shop.billing.offsets)
      shop.cluster.getGroup("without-members").offsets.set(partition, commit);
    shop.produce(5);
    const ask = await serve({ to: shop.to }, onTestFinished);
    const text = await (await ask(JSON.stringify({ group, seconds: 7 }))).text();
    expect(text).toContain('set \\"Seconds to watch\\" to 70');
    expect(text).toContain('of 7 s"');
    expect(text).not.toMatch(/--for|Ctrl-C/);
  },
);

test("a cluster that can't be reached is a finding", async () => {
  const { ask, stop } = await silentBroker();
  stop();
  expect((await linesOf(await ask("{}"))).at(-1).report.findings).toMatchObject([{ id: "bootstrap-refused" }]);
});

test("so is a broker that goes away during the watch", { timeout: 30_000 }, async () => {
  using shop = await startShop();
  shop.script.after("OffsetFetch", 2, () => shop.cluster.setListening(shop.cluster.findNode(3)!.port, false));
  const ask = await serve({ to: shop.to });
  const { findings } = (await linesOf(await ask('{"seconds":3}'))).at(-1).report;
  expect(findings).toMatchObject([{ id: "broker-unreachable", severity: "problem" }]);
});

test("a diagnosis needs the token and the server's own origin", async () => {
  const { ask, counts } = await silentBroker();
  for (const method of ["POST", "DELETE"]) {
    expect((await ask("{}", { method, headers: { authorization: "Bearer 0" } })).status).toBe(401);
    expect((await ask("{}", { method, headers: { origin: "http://other.example" } })).status).toBe(403);
  }
  expect(counts.opened).toBe(0);
});

test("a page can only choose a topic, a group and the seconds", async () => {
  const { ask, counts } = await silentBroker();
  const wrong = [{ broker: {} }, { write: "a.pcapng" }, { topic: ["a"] }, { group: "g".repeat(4096) }, null, []];
  const times = [-1, 601, "1"].map((seconds) => ({ seconds }));
  for (const body of ["", "{", ...[...wrong, ...times].map((value) => JSON.stringify(value))])
    expect((await ask(body)).status, body).toBe(400);
  expect(counts.opened).toBe(0);
});

test("one diagnosis runs at a time, and stopping it gives what is known", async () => {
  const { ask } = await silentBroker();
  const first = await ask("{}");
  expect((await ask("{}")).status).toBe(409);
  await ask(undefined, { method: "DELETE" });
  expect((await linesOf(first)).at(-1).report.notChecked[0]).toContain("you stopped kwire early");
});

test("closing the request closes the connection to the broker, and the next diagnosis can run", async () => {
  const { ask, counts } = await silentBroker();
  const page = new AbortController();
  await ask("{}", { signal: page.signal });
  await expect.poll(() => counts.opened, { timeout: 10_000 }).toBe(1);
  page.abort();
  await expect.poll(() => counts.closed, { timeout: 10_000 }).toBe(1);
  await expect.poll(async () => (await ask("{}")).status, { timeout: 10_000 }).toBe(200);
});
