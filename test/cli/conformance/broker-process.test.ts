// kwire runs a broker's command, with real processes and signals.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmdirSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { split } from "shlex";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { MAIN } from "../../built.ts";
import { StoredBroker } from "../../conformance/broker/durability/stored-broker.ts";
import type { RoughFault } from "../../conformance/broker/rough-fault.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import { longTest } from "../../long.ts";
import { freePort } from "../../troubleshoot/tap/sockets.ts";
import { kwire, type Run } from "../run.ts";

const { file, folder } = temporaryFiles();
const posixDescribe = describe.skipIf(process.platform === "win32");
const SERVE = "test/conformance/broker/durability/serve.ts";
const RELAY = "test/conformance/broker/process/relay.ts";
const PATIENT = { timeout: 60_000 };
const CRASHING_CHECK = "bytes/DeleteRecords/v1";
const CRASH: RoughFault = {
  intercept: ({ api, version }) => api.name === "DeleteRecords" && version === 1 && Buffer.from("crash"),
};
const CONTROL_CHARACTER = /[^\P{Cc}\n]/u;

/** A broker's command, and its port on 127.0.0.1. */
interface Program {
  port: number;
  command: string[];
}

function listArguments({ port, command }: Program, flags: string): string[] {
  return [`127.0.0.1:${port}`, ...flags.split(" "), "--", ...command];
}

function testBroker(program: Program, flags: string): Promise<Run> {
  return kwire(["test", "broker", ...listArguments(program, `--allow-changes ${flags}`)]);
}

async function listen(onSocket: (socket: Socket) => unknown): Promise<number> {
  const server = createServer({ noDelay: true }, onSocket).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  return (server.address() as AddressInfo).port;
}

/** Serves a broker in this process, and returns the port that it listens on. */
function serveBroker(advertisedPort?: number, faults: RoughFault[] = []): Promise<number> {
  const broker = new StoredBroker([], faults);
  broker.start();
  return listen((socket) => broker.serve(socket, advertisedPort ?? socket.localPort!));
}

async function makeRelay(faults: RoughFault[] = [], ...habits: string[]): Promise<Program> {
  const port = await freePort();
  return { port, command: [process.execPath, RELAY, `${port}`, `${await serveBroker(port, faults)}`, ...habits] };
}

async function makeScript(script: string): Promise<Program> {
  return { port: await freePort(), command: ["sh", "-c", script] };
}

function runAfter(script: string, { port, command }: Program): Program {
  return { port, command: ["sh", "-c", `${script}\nexec "$@"`, "sh", ...command] };
}

/** Gives a program a child, and notes the IDs of both at each start. */
function track(program: Program) {
  const pidFile = file("");
  const listPids = (): string[] => readFileSync(pidFile, "utf8").match(/\d+/g) ?? [];
  async function expectEnded(): Promise<void> {
    expect(listPids()).not.toEqual([]);
    await expect.poll(() => listPids().filter(isAlive), PATIENT).toEqual([]);
  }
  return { ...runAfter(`sleep 200 & echo $$ $! >> "${pidFile}"`, program), listPids, expectEnded };
}

/** A zombie has ended, although it still accepts signals. */
function isAlive(pid: string): boolean {
  try {
    process.kill(Number(pid), 0);
    return process.platform !== "linux" || !readFileSync(`/proc/${pid}/stat`, "utf8").includes(") Z ");
  } catch {
    return false;
  }
}

function listResults({ stdout }: Run): string[] {
  return JSON.parse(stdout).checks.map(({ result }: { result: string }) => result);
}

posixDescribe("a lost record", () => {
  const STEPS = [
    "A producer wrote offset 0.",
    "A producer wrote offset 1.",
    "kwire sent SIGKILL, and started your broker again.",
  ];
  const FOUND = "Fetch doesn't return offset 1, and the high watermark is 1.";

  async function loseRecord(flags: string) {
    const [port, data] = [await freePort(), mkdtempSync(`${folder}/my data`)];
    writeFileSync(`${data}/notes`, "mine");
    const command = [process.execPath, SERVE, `${port}`, data, "kill-loses-last-batch"];
    const run = await testBroker({ port, command }, `--only durability/kill/records --timeout 2 ${flags}`);
    return { ...run, data, commandEnd: `${SERVE} ${port} '${data}' kill-loses-last-batch` };
  }

  test("has its story in the text and in JUnit, and the data folder stays", async () => {
    const junit = file("");
    const { code, stdout, data, commandEnd } = await loseRecord(`--junit ${junit}`);
    expect(code).toBe(3);
    const story = [...STEPS.map((step, index) => `${index + 1}. ${step}`), `${FOUND} Kafka returns it.`];
    expect(stdout).toContain(story.join("\n  "));
    expect(stdout).toContain("rules/durability/#keep-records");
    expect(stdout).toContain("This tests neither fsync nor replication.");
    expect(stdout).toContain(commandEnd);
    expect(readFileSync(junit, "utf8")).toContain(story.slice(0, -1).join("\n"));
    expect(readdirSync(data)).toEqual(["journal", "notes"]);
    expect(readFileSync(`${data}/notes`, "utf8")).toBe("mine");
  });

  test("has its story, its rule and its command in JSON", async () => {
    const { stdout, commandEnd } = await loseRecord("--json");
    const story = { steps: STEPS, found: FOUND, expected: "Kafka returns it.", signals: ["SIGKILL"] };
    expect(JSON.parse(stdout)).toMatchObject({
      checks: [{ result: "fail", ruleId: "keep-records", story, command: expect.stringContaining(commandEnd) }],
      restarts: 1,
      crashes: 0,
      error: null,
    });
  });
});

posixDescribe("a failure that needs SIGTERM and then SIGKILL", () => {
  test("has a command with both", async () => {
    const [port, data] = [await freePort(), mkdtempSync(`${folder}/data`)];
    const command = [process.execPath, SERVE, `${port}`, data, "term-then-kill-forgets-transactions"];
    const ids = "durability/kill/open-transaction,durability/kill/after-term/open-transaction";
    const { stdout } = await testBroker({ port, command }, `--only ${ids} --json`);
    expect(JSON.parse(stdout).checks[0]).toMatchObject({ result: "fail", command: expect.stringContaining(ids) });
  });
});

posixDescribe("a crash", () => {
  test("shows the request, the broker's output as text, and a command that starts the broker", async () => {
    const junit = file("");
    const { code, stdout, stderr } = await testBroker(
      await makeRelay([CRASH]),
      `--only bytes/DeleteRecords --junit ${junit}`,
    );
    const xml = readFileSync(junit, "utf8");
    expect(code).toBe(3);
    expect(stdout).toContain("exited with code 3 after DeleteRecords v1");
    expect(stdout).toContain("panic: <b>&]]>");
    expect(stdout).toMatch(new RegExp(`--only ${CRASHING_CHECK}.* -- .*${RELAY}`));
    expect(xml).toContain("panic: ");
    expect(xml).not.toMatch(/<b>|]]>/);
    expect(stdout + stderr + xml).not.toMatch(CONTROL_CHARACTER);
  });

  test("leaves the run complete, so that it writes a baseline", async () => {
    const program = track(await makeRelay([CRASH]));
    const baseline = `${folder}/baseline.txt`;
    const flags = `--only bytes/DeleteRecords --baseline ${baseline}`;
    const { stdout } = await testBroker(program, `${flags} --update-baseline --json`);
    const crashes = [{ requests: ["DeleteRecords v1"], exitCode: 3, output: [expect.stringContaining("panic")] }];
    expect(JSON.parse(stdout)).toMatchObject({
      checks: [{ result: "pass" }, { result: "fail", crashes }, { result: "pass" }],
      crashes: 2,
      error: null,
    });
    expect(readFileSync(baseline, "utf8").match(/^bytes.*/gm)).toEqual(["bytes/DeleteRecords/v{0,2}"]);
    expect(await testBroker(program, flags)).toMatchObject({ code: 0 });
    await program.expectEnded();
  });
});

posixDescribe("a broker that no longer starts after a crash", () => {
  async function startOnce(name: string): Promise<Program> {
    return runAfter(`mkdir "${folder}/${name}" || { echo bad data; exit 4; }`, await makeRelay([CRASH]));
  }

  test("is entry 1, with the check before it, and a command that repeats it on new data", async () => {
    const { code, stdout } = await testBroker(await startOnce("data"), "--only bytes/DeleteRecords --json");
    const { causes, checks } = JSON.parse(stdout);
    const title = `After \`${CRASHING_CHECK}\`, the broker crashes and doesn't start again.`;
    expect(code).toBe(3);
    expect(causes).toMatchObject([
      { title, harm: "crash", command: expect.stringContaining(`--only ${CRASHING_CHECK} -- `) },
      { title: "The broker stopped after DeleteRecords v1." },
    ]);
    expect(checks.at(-1).failedRestart).toMatchObject({ after: "crash", output: expect.arrayContaining(["bad data"]) });
    rmdirSync(`${folder}/data`);
    expect(
      JSON.parse((await kwire(split(causes[0].command).slice(1).toSpliced(2, 0, "--json"))).stdout).causes[0].title,
    ).toBe(title);
  });

  test.each([
    ["--known-failures", () => file("manners/stays-up")],
    ["--baseline", () => file("kwire-baseline 1 broker\nbytes/DeleteRecords/v0\n")],
    ["--skip", () => "manners/stays-up"],
  ])("isn't excused by %s", async (flag, makeValue) => {
    const { code, stdout } = await testBroker(
      await startOnce(flag),
      `--only bytes/DeleteRecords ${flag} ${makeValue()}`,
    );
    expect(stdout).toMatch(/ 1\. After .*code 4.*bad\sdata.*empty folder/s);
    expect(stdout).not.toContain("repeated the checks");
    expect(code).toBe(3);
  });
});

posixDescribe("secrets", () => {
  test.each(["--json", "--verbose"])("in the command and the output stay out of %s and JUnit", async (flag) => {
    const { port, command } = runAfter('echo "sasl.password=$DB_PASSWORD"', await makeRelay([CRASH]));
    const junit = file("");
    const program = { port, command: ["env", "DB_PASSWORD=hunter2", ...command] };
    const { stdout, stderr } = await testBroker(program, `--only ${CRASHING_CHECK} --junit ${junit} ${flag}`);
    expect(stdout).toContain("sasl.password= [hidden]");
    expect(stdout + stderr + readFileSync(junit, "utf8")).not.toContain("hunter2");
  });
});

posixDescribe("a broker that kwire may not signal", () => {
  test.each([
    ["bytes/Metadata/v1", 0],
    ["bytes/Metadata/v1,durability/term/records", 1],
  ])("gets a warning and its report for %s", async (ids, exitCode) => {
    const program = track(await makeRelay());
    const kill = process.kill.bind(process);
    onTestFinished(() => void kill(-Number(program.listPids()[0]), "SIGKILL"));
    using _kill = vi.spyOn(process, "kill").mockImplementation(() => {
      throw Object.assign(new Error("kill EPERM"), { code: "EPERM" });
    });
    const { code, stdout, stderr } = await testBroker(program, `--only ${ids} --timeout 1`);
    expect(stderr).toContain(`no permission to signal processes ${program.listPids().join(", ")}`);
    expect(stdout).toContain("1 check passed");
    expect(stdout).not.toContain("didn't exit");
    expect(code).toBe(exitCode);
  });
});

posixDescribe("bad input:", () => {
  test("if the address is taken, kwire sends nothing there and starts nothing", async () => {
    const [onData, onClose] = [vi.fn(), vi.fn()];
    const port = await listen((socket) => socket.on("data", onData).on("close", onClose));
    const run = await testBroker({ port, command: ["touch", `${folder}/started`] }, "--timeout 1");
    expect(run).toMatchObject({ code: 1, stderr: expect.stringContaining("the address is already taken") });
    await vi.waitFor(() => expect(onClose).toHaveBeenCalled(), PATIENT);
    expect(onData).not.toHaveBeenCalled();
    expect(existsSync(`${folder}/started`)).toBe(false);
  });

  test.each([
    [
      "exits",
      "printf '\\033[2Jno config\\a' >&2; exit 7",
      10,
      /exited with code 7 before the broker responded.*no config/s,
    ],
    ["goes into the background", "exit 0", 10, /must keep the broker in the foreground/],
    ["never listens", "sleep 200", 0.1, /didn't respond within 0.6 s of its start.*printed nothing/s],
    ["prints one endless line", "yes | tr -d '\\n'", 0.1, /didn't respond within 0.6 s of its start/],
  ])("a command that %s gets a short result", async (_, script, timeout, message) => {
    const program = track(await makeScript(script));
    const { code, stderr } = await testBroker(program, `--timeout ${timeout}`);
    expect(stderr).toMatch(message);
    expect(stderr).not.toMatch(CONTROL_CHARACTER);
    expect(stderr.length).toBeLessThan(1000);
    expect(code).toBe(1);
    await program.expectEnded();
  });

  test("a command that doesn't exist is named", async () => {
    const { code, stderr } = await testBroker({ port: await freePort(), command: ["./no-such-broker"] }, "--timeout 1");
    expect(stderr).toContain("./no-such-broker");
    expect(code).not.toBe(0);
  });

  test("a broker that prints without end passes", async () => {
    const run = await testBroker(runAfter("yes &", await makeRelay()), "--only bytes/DeleteRecords/v0 --json");
    expect(listResults(run)).toEqual(["pass"]);
  });

  longTest("a broker that ignores SIGTERM fails the check that sends it, and is killed", async () => {
    const program = track(await makeRelay([], "ignores-sigterm"));
    const run = await testBroker(program, "--only durability/term/records,durability/kill/records --timeout 1 --json");
    expect(listResults(run)).toEqual(["fail", "pass"]);
    expect(run.stdout).toContain("It still ran 3 s after SIGTERM");
    await program.expectEnded();
  });

  test("a broker that doesn't start again fails, with its output", async () => {
    const program = runAfter(`mkdir "${folder}/lock" || { echo locked: $((1 + 1)); exit 4; }`, await makeRelay());
    const { code, stdout } = await testBroker(program, "--only durability/kill/records");
    expect(stdout).toMatch(/exited with code 4.*locked: 2/s);
    expect(stdout).toContain(" 1. After SIGKILL, the broker doesn't start again.");
    expect(code).toBe(3);
  });

  /** The command only waits, and the broker runs elsewhere. kwire must end the first, and leave the second alone. */
  async function testContainer(flags: string): Promise<Run> {
    const { port, command } = await makeRelay();
    const wrapper = track({ port, command: ["sleep", "200"] });
    const running = testBroker(wrapper, `${flags} --timeout 1 --json`);
    await expect.poll(wrapper.listPids, PATIENT).not.toEqual([]);
    const container = spawn(command[0]!, command.slice(1), { stdio: "ignore" });
    onTestFinished(() => void container.kill());
    const run = await running;
    expect(isAlive(`${container.pid}`)).toBe(true);
    await wrapper.expectEnded();
    return run;
  }

  test("if the address responds after the stop, no restart check passes, and its process gets no signal", async () => {
    const run = await testContainer("--only manners/stays-up,durability/term/records,durability/kill/records");
    expect(run).toMatchObject({ code: 1, stdout: expect.stringContaining("the address is still open after SIGTERM") });
    expect(listResults(run)).toEqual(["skipped", "skipped", "skipped"]);
  });

  test("an address that stays open at the end gets a warning", async () => {
    const run = await testContainer("--only bytes/Metadata/v1");
    expect(run).toMatchObject({
      code: 0,
      stderr: expect.stringContaining("is still open, although your command has ended"),
    });
  });

  async function expectCleanInterrupt(
    program: ReturnType<typeof track>,
    flags: string,
    isDue: () => boolean,
  ): Promise<void> {
    const words = listArguments(program, `--allow-changes ${flags}`);
    const child = spawn(process.execPath, [MAIN, "test", "broker", ...words], {
      stdio: ["ignore", "pipe", "ignore"],
    });
    onTestFinished(() => void child.kill());
    const output = child.stdout.toArray();
    await expect.poll(isDue, PATIENT).toBe(true);
    child.kill("SIGINT");
    const [code] = await once(child, "exit");
    expect(code).not.toBe(0);
    expect((await output).join("")).not.toMatch(/FAIL|didn't exit after SIGTERM/);
    await program.expectEnded();
  }

  test.each([
    ["the start", 1],
    ["a restart", 2],
  ])("Ctrl-C during %s leaves no process, and blames no check", async (_, startCount) => {
    const marker = `${folder}/start-${startCount}`;
    const script = startCount === 1 ? "trap '' TERM INT; sleep 200" : `mkdir "${marker}" || sleep 200`;
    const program = track(runAfter(script, await makeRelay()));
    await expectCleanInterrupt(
      program,
      "--only durability/kill/records",
      () => program.listPids().length === 2 * startCount,
    );
  });

  longTest("Ctrl-C during a stop ends the wait, and doesn't start the broker again", async () => {
    const signalFile = `${folder}/signal`;
    const program = track(await makeRelay([], "ignores-sigterm", signalFile));
    await expectCleanInterrupt(program, "--only durability/term/records --timeout 600", () => existsSync(signalFile));
    expect(program.listPids()).toHaveLength(2);
  });
});

posixDescribe("the command line:", () => {
  test("kwire takes a command, and stops it with its children", async () => {
    const program = track(await makeRelay());
    const flags = "--allow-changes --only durability/kill/after-term/records";
    const run = await kwire(["test", "broker", ...listArguments(program, flags)]);
    expect(run).toMatchObject({
      code: 0,
      stdout: expect.stringContaining("SIGKILL: records survived as far as tested."),
    });
    expect(run.stderr).not.toContain("still open");
    await program.expectEnded();
  });

  test("a lone host:port after -- is the address", async () => {
    const address = `127.0.0.1:${await serveBroker()}`;
    const report = JSON.parse(
      (await kwire(["test", "broker", "--only", "bytes/Metadata/v1", "--json", "--", address])).stdout,
    );
    expect(report).toMatchObject({ broker: address, checks: [{ result: "pass" }] });
    expect(report).not.toHaveProperty("restarts");
  });

  test("the hint on consent puts --allow-changes before the command, which keeps its own --", async () => {
    const program = await makeRelay([], "--", "--json");
    const { stdout } = await kwire([
      "test",
      "broker",
      ...listArguments(program, "--only bytes/Metadata/v1,durability"),
    ]);
    expect(stdout).toMatch(new RegExp(`durability'? --allow-changes -- .*${RELAY} \\d+ \\d+ -- --json\n`));
  });
});
