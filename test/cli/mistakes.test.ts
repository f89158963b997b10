import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { writePcap } from "../e2e/tools/wireshark/pcap.ts";
import { startScripted } from "../live/client/brokers.ts";
import { longTest } from "../long.ts";
import { kwire } from "./run.ts";

/** Its first response has a tag buffer in a header that must have none. */
const WRONG_CAPTURE = fileURLToPath(new URL("data/wrong.pcap", import.meta.url));
const NO_PLUS_ONE = /ClientSoftwareName and ClientSoftwareVersion are one too small/;
const WRONG_COUNT = /count of ApiKeys is one too small/;
const HEADER = "0012 0004 00000007 0006 6d792d617070 00";
const WRONG_BODY = "09 6d792d636c69656e74 03 312e30 00";
const WRONG_REQUEST = frameOf(HEADER + WRONG_BODY);
const RIGHT_REQUEST = frameOf(`${HEADER} 0a 6d792d636c69656e74 04 312e30 00`);
const V1_RESPONSE = frameOf("00000007 0000 00000001 0012 0000 0004 00000000");
/** One record with the value "hi". The CRC is 0. */
const WRONG_BATCH = `0000000000000000 0000003a 00000000 02 00000000 0000 00000000 0000018bcfe56800 0000018bcfe56800 ffffffffffffffff ffff ffffffff 00000001 10 00 00 00 01 04 6869 00`;
const WRONG_PRODUCE = frameOf(
  `0000 0003 00000001 0002 6d65 ffff ffff 00001388 00000001 0001 61 00000001 00000000 00000046 ${WRONG_BATCH}`,
);

function frameOf(spacedHex: string): string {
  const hex = spacedHex.replaceAll(" ", "");
  return (hex.length / 2).toString(16).padStart(8, "0") + hex;
}

/** Returns both outputs, without line breaks. */
async function textOf(args: readonly string[], input?: string | Uint8Array): Promise<string> {
  const { stdout, stderr } = await kwire(args, input);
  return (stdout + stderr).replace(/\s+/g, " ");
}

async function jsonOf(args: readonly string[]) {
  return JSON.parse((await kwire(args.toSpliced(args[0] === "test" ? 2 : 1, 0, "--json"))).stdout);
}

function captureOf(request: string): Buffer {
  return writePcap(
    [RIGHT_REQUEST, request].map((hex) => ({ stream: 0, isFromClient: true, bytes: Buffer.from(hex, "hex") })),
  );
}

/** From a version of ApiVersions on, its count is one too small, and its elements lack their tag buffers. */
function startWrongBroker(firstWrongVersion = 3) {
  const apis = "0000 0003 0009 0003 0000 000c 0012 0000 0004 0013 0002 0007";
  return startScripted(({ bytes }) => {
    const request = Buffer.from(bytes);
    if (request.readInt16BE(4) !== 18) return undefined;
    const version = request.readInt16BE(6);
    const rest =
      version >= firstWrongVersion ? `04 ${apis} 00000000 00` : `00000004 ${apis} ${version > 0 ? "00000000" : ""}`;
    const body = version > 4 ? `0023 00000004 ${apis}` : `0000 ${rest}`;
    return Buffer.from(frameOf(request.toString("hex", 8, 12) + body), "hex");
  });
}

describe("decode", () => {
  test.each([
    ["", WRONG_REQUEST, new RegExp(`Corrected: ${RIGHT_REQUEST}`)],
    ["--json", WRONG_REQUEST, NO_PLUS_ONE],
    ["--no-size-prefix", HEADER + WRONG_BODY, NO_PLUS_ONE],
    ["ApiVersions 4 --body", WRONG_BODY, NO_PLUS_ONE],
    ["ApiVersions 4 --response", V1_RESPONSE, /Expected v4, but the bytes have the layout of v1 or v2/],
    ["", RIGHT_REQUEST + V1_RESPONSE, /The request is v4, but the response is v1 or v2/],
    ["ConsumerProtocolSubscription 1", "0001 00000001 0006 6f7264657273 ffffffff", /lacks OwnedPartitions/],
    ["--records", WRONG_BATCH, /Records: 1 likely mistake .*CRC/],
    ["--records --json", WRONG_BATCH, /Records: 1 likely mistake .*CRC/],
    ["", WRONG_PRODUCE, /Produce request v3: 1 likely mistake .*CRC/],
  ])("names the mistakes with the arguments %j (%#)", async (args, hex, answer) => {
    expect(await textOf(`decode ${args}`.trim().split(" "), hex)).toMatch(answer);
  });

  test("frames with one cause get one answer", async () => {
    const { stderr, code } = await kwire(["decode"], WRONG_REQUEST.repeat(200));
    expect([stderr.match(/^frame/gm)!.length, stderr.match(/likely mistake/g)!.length, code]).toEqual([200, 1, 1]);
  });

  longTest("a segment that is too large for the search is still printed", { timeout: 60_000 }, async () => {
    const segment = Buffer.from(WRONG_BATCH.replaceAll(" ", "").repeat(25_000), "hex");
    const { code, stdout } = await kwire(["decode", "--records", "--json"], segment);
    expect([code, stdout.match(/^\}$/gm)?.length]).toEqual([1, 25_000]);
  });

  test("a wrong CRC fails the command", async () => {
    expect((await kwire(["decode"], WRONG_PRODUCE)).code).toBe(1);
  });
});

test.each([
  [["decode"], RIGHT_REQUEST, false],
  [["decode"], WRONG_REQUEST, true],
  [["capture", WRONG_CAPTURE], "", false],
  [["send", "--help"], "", false],
  [["test", "broker", "--list"], "", false],
])("the search is only loaded if it is needed (%#)", (args, input, isLoaded) => {
  const hook = `import { registerHooks } from "node:module";
    registerHooks({ load(url, context, next) { if (url.endsWith("find-mistakes.ts")) console.error("LOADED"); return next(url, context); } })`;
  const main = fileURLToPath(new URL("../../src/cli/main.ts", import.meta.url));
  const { stderr } = spawnSync(
    process.execPath,
    ["--import", `data:text/javascript,${encodeURIComponent(hook)}`, main, ...args],
    { input },
  );
  expect(stderr.includes("LOADED")).toBe(isLoaded);
});

test.each([[["ApiVersions", "4"]], [["Metadata"]]])("send %j names the mistakes of a response", async (args) => {
  using broker = await startWrongBroker();
  expect(await textOf(["send", ...args, "--to", broker.to])).toMatch(WRONG_COUNT);
});

test("send names the mistakes of a request that gets a response", async () => {
  using broker = await startWrongBroker();
  expect(await textOf(["send", "--allow-changes", "--to", broker.to], WRONG_REQUEST)).toMatch(NO_PLUS_ONE);
});

test.each([
  ["a password, which gets no fix", "00616c00707731", "7 bytes with text are left over", /70 77 31|pw1/],
  ["a binary token, which the fix removes", "c1f793e8a5fe82", "For the fix, pass the request to", /a5 ?fe ?82/],
])("send doesn't quote %s", async (_, secret, answer, quote) => {
  using broker = await startWrongBroker();
  const request = frameOf(`0024 0001 00000007 0004 73686f70 00000000 ${secret}`);
  const text = await textOf(["send", "--allow-changes", "--to", broker.to], request);
  expect(text).toContain(answer);
  expect(text).not.toMatch(quote);
});

test("diagnose begins with malformed messages, and its evidence names the mistake", async () => {
  const { stdout, code } = await kwire(["diagnose", WRONG_CAPTURE]);
  expect(stdout).toMatch(/^Malformed messages found in .*Evidence: kwire capture .* --tree 1\n/s);
  expect(code).toBe(1);
  expect(await textOf(["capture", WRONG_CAPTURE, "--tree", "1"])).toContain("The header has a tag buffer");
});

describe.each([
  ["a length without its plus one", "0024 0002 00000008 0002 6d65 00 14 00616c69636500 PASSWORD 00"],
  ["an int16 length", "0024 0001 00000008 0002 6d65 0014 00616c69636500 PASSWORD"],
])("a password after %s", (_title, template) => {
  const passwordHex = Buffer.from("hunter2-horse").toString("hex");
  const request = frameOf(template.replace("PASSWORD", passwordHex));
  const leak = /hunter|horse|68 ?75 ?6e|72 ?73 ?65|Fix:|Corrected:/;

  test("stays hidden in capture --tree, unless you ask for it", async () => {
    const args = ["capture", "-", "--tree", "2"];
    const text = await textOf(args, captureOf(request));
    expect(text).toMatch(/likely mistake.*AuthBytes/);
    expect(text).not.toMatch(leak);
    expect(await textOf([...args, "--show-secrets"], captureOf(request))).toContain(passwordHex);
  });

  test("stays hidden in send", async () => {
    using broker = await startWrongBroker();
    const text = await textOf(["send", "--allow-changes", "--to", broker.to], request);
    expect(text).toMatch(/likely mistake.*AuthBytes/);
    expect(text).not.toMatch(leak);
  });
});

describe("test", () => {
  test("a broker's failure has its mistakes, and no misread values", async () => {
    using broker = await startWrongBroker();
    const args = ["test", "broker", broker.to, "--only", "bytes/ApiVersions/v3"];
    const text = await textOf(args);
    expect(text).toMatch(WRONG_COUNT);
    expect(text).not.toContain("yours");
    expect((await jsonOf(args)).checks[0].mistakes).toEqual({
      headline: "ApiVersions response v3: 2 likely mistakes",
      lines: expect.arrayContaining([expect.stringMatching(WRONG_COUNT)]),
    });
  });

  test("a use has the mistakes of the response that stops it", async () => {
    using broker = await startWrongBroker();
    const args = ["test", "broker", broker.to, "--allow-changes", "--only", "uses"];
    expect(await textOf(args)).toMatch(WRONG_COUNT);
  });

  test("a run that can't start has the mistakes of ApiVersions", async () => {
    using broker = await startWrongBroker(0);
    expect(await textOf(["test", "broker", broker.to])).toMatch(WRONG_COUNT);
    expect((await jsonOf(["test", "broker", broker.to])).mistakes.lines.join()).toMatch(WRONG_COUNT);
  });

  test.each([
    ["a request", WRONG_REQUEST, NO_PLUS_ONE],
    ["a batch", WRONG_PRODUCE, /1 likely mistake.*CRC/],
  ])("a client's failure has the mistakes in %s", async (_title, request, answer) => {
    const adapter = `require("readline").createInterface(process.stdin).once("line", (line) => {
      const [host, port] = JSON.parse(line).bootstrap.split(":");
      require("net").connect(port, host).on("error", () => {}).write(Buffer.from("${request}", "hex"));
    })`;
    const args = ["test", "client", "--only", "producer/records/plain", "--", process.execPath, "-e", adapter];
    expect(await textOf(args)).toMatch(answer);
    expect(JSON.stringify((await jsonOf(args)).checks[0].mistakes)).toMatch(answer);
  });

  test.each(["FindCoordinator/v1", "FindCoordinator/v3", "Metadata/v12"])(
    "a codec that omits ThrottleTimeMs in %s gets no other field blamed",
    async (id) => {
      const adapter = `require("readline").createInterface(process.stdin).on("line", (line) => {
      const { id, hex } = JSON.parse(line);
      console.log(JSON.stringify({ id, hex: hex.slice(8) }));
    })`;
      const args = ["test", "codec", "--only", `${id}/response`, "--", process.execPath, "-e", adapter];
      const text = await textOf(args);
      expect(text).toContain("lacks ThrottleTimeMs");
      expect(text).not.toContain("errorMessage");
      const [{ field, mistakes }] = (await jsonOf(args)).causes;
      expect([field, mistakes.lines]).toEqual([undefined, [expect.stringContaining("lacks ThrottleTimeMs")]]);
    },
  );

  test("a codec's failure has the mistakes of a batch inside a message", async () => {
    const adapter = `require("readline").createInterface(process.stdin).on("line", (line) => {
      const { id, hex } = JSON.parse(line);
      console.log(JSON.stringify({ id, hex: hex.replace(/(?<=ffffffff02).{8}/, "00000000") }));
    })`;
    const args = ["test", "codec", "--only", "Produce/v3/request", "--", process.execPath, "-e", adapter];
    expect(await textOf(args)).toMatch(/1 likely mistake .*CRC/);
  });
});
