// Leaves out each field of each request that changes something. `kwire send` must refuse it, or change only what it names.
import { isDeepStrictEqual } from "node:util";
import { afterAll, beforeAll, expect, type TestContext, test } from "vitest";
import { type ApiName, apiKeys } from "../../../src/core/messages/index.ts";
import { effectOfBody } from "../../../src/live/client/index.ts";
import { kwire, type Run } from "../../cli/run.ts";
import { cluster, settle, startCluster } from "./cluster-state.ts";
import { CHANGES, type Change, type Fixture, LEFT_OUT } from "./whole-requests.ts";

type Path = readonly string[];

const REFUSED = 2;
const RESPONSE_HAS_ERROR = 3;
let fixtureCount = 0;

beforeAll(startCluster, 300_000);
afterAll(() => cluster[Symbol.asyncDispose](), 60_000);

/** Returns the path of each field, at any depth. */
function listFields(value: unknown, path: Path = []): Path[] {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return [];
  return Object.entries(value).flatMap(([key, child]) => {
    const childPath = [...path, key];
    const innerPaths = listFields(child, childPath);
    return Array.isArray(value) ? innerPaths : [childPath, ...innerPaths];
  });
}

function formatPath(path: Path): string {
  return path.join(".").replace(/\.(\d+)/g, "[$1]");
}

function omit(request: object, path: Path): object {
  const copy = structuredClone(request);
  const parent = path.slice(0, -1).reduce((value, key) => Reflect.get(value, key), copy);
  Reflect.deleteProperty(parent, path.at(-1)!);
  return copy;
}

function toJson(request: object): string {
  return JSON.stringify(request, function (this: Record<string, unknown>, key, value) {
    const original = this[key];
    if (original instanceof Uint8Array) return Buffer.from(original).toString("base64");
    return typeof value === "bigint" ? Number(value) : value;
  });
}

async function prepare(change: Change): Promise<Fixture & { before: unknown }> {
  const fixture = await change.prepare(`subject-${++fixtureCount}`);
  await settle();
  return { ...fixture, before: await fixture.read() };
}

async function send({ api, version }: Change, fixture: Fixture, request: object): Promise<Run> {
  const target = ["--to", cluster.address("sasl")];
  const login = ["--sasl", "PLAIN", "--user", "alice", "--password-file", `${cluster.directory}/password`];
  const run = await kwire(
    ["send", api, `${version}`, "--allow-changes", "--json", ...target, ...login],
    toJson(request),
  );
  if (run.code === REFUSED) return run;
  await fixture.finish?.();
  await settle();
  return run;
}

async function checkOmissions(change: Change, { expect }: TestContext): Promise<void> {
  const whole = await prepare(change);
  const paths = listFields(whole.request);
  const fieldsOfVersion = listFields(change.fillIn(whole.request));
  expect(paths.map(formatPath).sort()).toEqual(fieldsOfVersion.map(formatPath).sort());

  const wholeRun = await send(change, whole, whole.request);
  expect(wholeRun.code, wholeRun.stderr + wholeRun.stdout).toBe(0);
  const wholeState = await whole.read();
  expect(wholeState).not.toEqual(whole.before);

  const otherStates: Record<string, unknown> = {};
  let refusedCount = 0;
  let fixture = await prepare(change);
  for (const path of paths) {
    const field = formatPath(path);
    const { code, stdout, stderr } = await send(change, fixture, omit(fixture.request, path));
    const state = await fixture.read();
    if (code === REFUSED) {
      expect([stdout, stderr, state], field).toEqual(["", expect.stringContaining("not sent"), fixture.before]);
      refusedCount++;
      continue;
    }
    expect.soft([0, RESPONSE_HAS_ERROR], `${field}: ${stderr}`).toContain(code);
    const isExpected = [fixture.before, wholeState].some((expected) => isDeepStrictEqual(state, expected));
    if (!isExpected) otherStates[field] = state;
    if (path !== paths.at(-1)) fixture = await prepare(change);
  }
  expect.soft(otherStates).toEqual(change.neutral ?? {});
  expect([paths.length, refusedCount], "omissions and refusals").toEqual(change.counts);
}

const TITLE = "$api $subject: an omission is refused, or changes only what is named";
test.concurrent.for(CHANGES.filter(({ isExclusive }) => !isExclusive))(TITLE, checkOmissions);
test.for(CHANGES.filter(({ isExclusive }) => isExclusive))(TITLE, checkOmissions);

test("each API that can change something has a row, or a reason why not", () => {
  const apis = Object.keys(apiKeys) as ApiName[];
  const changingApis = apis.filter((api) => effectOfBody(api, {}) !== undefined);
  const coveredApis = new Set(CHANGES.map(({ api }) => api));
  expect([...coveredApis, ...Object.values(LEFT_OUT).flat()].sort()).toEqual(changingApis.sort());
});

test("the rows' counts add up to 258 omissions, of which kwire refuses 173", () => {
  const omissionCount = CHANGES.reduce((sum, { counts }) => sum + counts[0], 0);
  const refusedCount = CHANGES.reduce((sum, { counts }) => sum + counts[1], 0);
  expect([omissionCount, refusedCount]).toEqual([258, 173]);
});
