// Starts WebKit and Firefox. Playwright only drives its own builds of them, so these use WebDriver.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { vi } from "vitest";
import { startGroup } from "../../../src/live/process/index.ts";
import { freePort } from "../../troubleshoot/tap/sockets.ts";

/** A browser with one page. */
export interface Engine {
  goto(url: string): Promise<unknown>;
  /** Evaluates an expression whose value is a string, or a promise of one. */
  evaluate(expression: string): Promise<string>;
  /** Chooses files from the disk in the workbench. */
  chooseFiles(paths: string[]): Promise<unknown>;
}

/** An engine whose page can be replaced by one with an empty history and storage. */
interface EngineWithTabs extends Engine {
  newTab(): Promise<unknown>;
}

/** Takes what has to be stopped at the end. */
type Defer = (stop: () => unknown) => void;

const START = { timeout: 60_000, interval: 100 };
/** Without names, Firefox can only reach the site's address. */
const FIREFOX_PREFERENCES = `user_pref("network.dns.disabled", true);\nuser_pref("network.proxy.type", 0);\n`;

export async function startWebKit(home: string, defer: Defer): Promise<EngineWithTabs> {
  const screen = spawn("Xvfb", ["-displayfd", "1", "-nolisten", "tcp"], { stdio: ["ignore", "pipe", "ignore"] });
  defer(() => screen.kill());
  const [display] = await once(createInterface(screen.stdout), "line");
  const port = await freePort();
  // With the language C, WebKit can't format the numbers of a chart.
  const env = { HOME: home, DISPLAY: `:${display}`, LANG: "en_US.UTF-8", LANGUAGE: "en_US", NO_AT_BRIDGE: "1" };
  await startProgram(["WebKitWebDriver", `--port=${port}`, "--host=127.0.0.1"], env, defer);
  const post = async (path: string, body?: object, method = "POST") => {
    const response = await fetch(`http://127.0.0.1:${port}/${path}`, { method, body: JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${value.error}: ${value.message}`);
    return value;
  };
  await vi.waitFor(() => fetch(`http://127.0.0.1:${port}/status`), START);
  const { sessionId } = await post("session", { capabilities: {} });
  return {
    goto: (url) => post(`session/${sessionId}/url`, { url }),
    evaluate: (expression) => post(`session/${sessionId}/execute/sync`, { script: `return ${expression}`, args: [] }),
    async chooseFiles(paths) {
      const input = await post(`session/${sessionId}/element`, { using: "css selector", value: "#file" });
      await post(`session/${sessionId}/element/${Object.values(input)[0]}/value`, { text: paths.join("\n") });
    },
    async newTab() {
      const { handle } = await post(`session/${sessionId}/window/new`, { type: "window" });
      await post(`session/${sessionId}/window`, undefined, "DELETE");
      await post(`session/${sessionId}/window`, { handle });
    },
  };
}

export async function startFirefox(home: string, defer: Defer): Promise<EngineWithTabs> {
  writeFileSync(`${home}/user.js`, FIREFOX_PREFERENCES);
  const port = await freePort();
  const command = ["firefox-esr", "--headless", "--profile", home, `--remote-debugging-port=${port}`];
  await startProgram(command, { HOME: home }, defer);
  await vi.waitFor(() => fetch(`http://127.0.0.1:${port}/`), START);
  const socket = new WebSocket(`ws://127.0.0.1:${port}/session`);
  defer(() => socket.close());
  await once(socket, "open");
  // Without a subscription, each message is the response to the last command.
  const call = async (method: string, params: object) => {
    socket.send(JSON.stringify({ id: 1, method, params }));
    const [{ data }] = await once(socket, "message");
    const { result, message } = JSON.parse(data);
    if (!result || result.exceptionDetails) throw new Error(message ?? result.exceptionDetails.text);
    return result;
  };
  await call("session.new", { capabilities: {} });
  let { context } = await call("browsingContext.create", { type: "tab" });
  return {
    goto: (url) => call("browsingContext.navigate", { context, url, wait: "complete" }),
    evaluate: async (expression) =>
      (await call("script.evaluate", { expression, target: { context }, awaitPromise: true })).result.value,
    async chooseFiles(files) {
      const expression = 'document.getElementById("file")';
      const { result } = await call("script.evaluate", { expression, target: { context }, awaitPromise: false });
      await call("input.setFiles", { context, element: { sharedId: result.sharedId }, files });
    },
    async newTab() {
      await call("browsingContext.close", { context });
      ({ context } = await call("browsingContext.create", { type: "tab" }));
    },
  };
}

async function startProgram(command: string[], env: NodeJS.ProcessEnv, defer: Defer): Promise<void> {
  const group = await startGroup(command, env, { stdio: "pipe", sparesDaemons: false });
  group.pipes.stdout!.resume();
  group.pipes.stderr!.resume();
  defer(() => group.end());
}
