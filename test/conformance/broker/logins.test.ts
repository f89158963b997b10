import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { createFrameReader, type RequestFrame, responses } from "../../../src/core/messages/index.ts";
import { kwire } from "../../cli/run.ts";
import { startServer } from "../../live/client/brokers.ts";

type LoginStage = "new" | "chosen" | "refused" | "done";

const apiKeys = [
  { apiKey: 18 },
  { apiKey: 3, minVersion: 4, maxVersion: 4 },
  { apiKey: 17, maxVersion: 1 },
  { apiKey: 36 },
];

/** Runs the checks on a broker that also serves clients at one more stage, and gives a wrong password this error. */
async function checkLogins(openStage: LoginStage, refusal: number, flags = ["--allow-changes"]) {
  let wrongPasswords = 0;
  using broker = await startServer((socket) => {
    let stage: LoginStage = "new";
    const respond = (request: RequestFrame) => {
      if (request.is("ApiVersions")) return responses.ApiVersions(0).encodeFrame(request, { apiKeys });
      if (request.is("SaslHandshake", 1)) {
        stage = "chosen";
        const errorCode = request.decode().mechanism === "PLAIN" ? 0 : 33;
        return responses.SaslHandshake(1).encodeFrame(request, { errorCode, mechanisms: ["PLAIN"] });
      }
      if (request.is("SaslAuthenticate", 0)) {
        const isRight = Buffer.from(request.decode().authBytes).toString() === "\0alice\0secret";
        if (!isRight) wrongPasswords++;
        const errorCode = isRight ? 0 : refusal;
        stage = errorCode ? "refused" : "done";
        return responses.SaslAuthenticate(0).encodeFrame(request, { errorCode });
      }
      if (stage !== "done" && stage !== openStage) return undefined;
      return responses.Metadata(4).encodeFrame(request, { brokers: [{ host: "127.0.0.1", port: socket.localPort! }] });
    };
    const reader = createFrameReader("server");
    socket.on("data", (chunk: Buffer) => {
      for (const frame of reader.push(chunk)) {
        const response = frame.kind === "request" && respond(frame);
        if (response) socket.write(response);
        else socket.end();
      }
    });
  });
  const folder = mkdtempSync(join(tmpdir(), "kwire-login-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "password"), "secret");
  const login = ["--user", "alice", "--password-file", join(folder, "password")];
  const { stdout } = await kwire([
    "test",
    "broker",
    broker.to,
    "--only",
    "behaviour/login",
    "--json",
    ...login,
    ...flags,
  ]);
  const results = JSON.parse(stdout).checks.map(({ result }: { result: string }) => result);
  return { results: results.filter((result: string) => result !== "absent").join(" "), wrongPasswords };
}

test.each<[string, LoginStage, number, string]>([
  ["is right", "done", 58, "pass pass pass pass"],
  ["needs no login", "new", 58, "fail pass pass pass"],
  ["only needs a handshake", "chosen", 58, "pass fail pass pass"],
  ["takes any password", "done", 0, "pass pass pass fail"],
  ["serves a client that it has refused", "refused", 58, "pass pass pass fail"],
  ["refuses with another error", "done", -1, "pass pass pass fail"],
])("a broker that %s gets one wrong password", async (_name, openStage, refusal, results) => {
  expect(await checkLogins(openStage, refusal)).toEqual({ results, wrongPasswords: 1 });
});

test("without --allow-changes, it gets none", async () => {
  expect(await checkLogins("done", 58, [])).toEqual({ results: "skipped skipped skipped skipped", wrongPasswords: 0 });
});
