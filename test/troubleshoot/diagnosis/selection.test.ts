import { describe, expect, test } from "vitest";
import { diagnose } from "../../../src/public/traffic.ts";
import type { CommandFilter } from "../../../src/traffic/analysis/index.ts";
import { kwire } from "../../cli/run.ts";
import { range, Script } from "./script.ts";

const ACL = "not-authorized";
const QUOTA = "throttled";

/** Client `app` may not write from 1 to 2 s. Client `greedy` is throttled at another broker, and so its group lags. */
function twoIncidents(): Buffer {
  const script = new Script();
  const greedy = script.connect("greedy", { at: 60, host: 101, broker: 2 });
  script.connect("app").produce(1, { topic: "payroll", errorCode: 29 }).produce(2, { topic: "payroll", errorCode: 29 });
  script.connect("web").produce(1, { topic: "clicks" });
  for (const at of [61, 62]) greedy.ask(at, "ListOffsets", {}, { throttleTimeMs: 1100 }, 0.2);
  for (const i of range(3)) greedy.fetch(60 + 10 * i, { offset: i, end: 1000 * i }).commit(60 + 10 * i, i);
  return script.bytes();
}

const CAPTURE = twoIncidents();

describe.each<[string, CommandFilter, string[]]>([
  ["", {}, [ACL, QUOTA]],
  ["--topic payroll", { topic: ["payroll"] }, [ACL]],
  ["--topic clicks", { topic: ["clicks"] }, []],
  // Only the consequence is about these.
  ["--topic orders", { topic: ["orders"] }, [QUOTA]],
  ["--group g", { group: ["g"] }, [QUOTA]],
  ["--client-id app", { clientId: ["app"] }, [ACL]],
  ["--client-id app --client-id greedy", { clientId: ["app", "greedy"] }, [ACL, QUOTA]],
  ["--client-id greedy --topic payroll", { clientId: ["greedy"], topic: ["payroll"] }, []],
  ["--api Produce", { api: ["Produce"] }, [ACL]],
  ["--address 10.0.0.2:9092", { address: ["10.0.0.2:9092"] }, [QUOTA]],
  ["--address 10.0.0.100", { address: ["10.0.0.100"] }, [ACL]],
  ["--address :9093", { address: [":9093"] }, []],
  ["--errors", { errors: true }, [ACL]],
  ["--slow 100ms", { slow: 100 }, [QUOTA]],
  ["--until 22:13:50", { until: "22:13:50" }, [ACL]],
  ["--since 22:13:50", { since: "22:13:50" }, [ACL, QUOTA]],
  ["--since 22:15:00", { since: "22:15:00" }, []],
])("%j", (flags, filter, ids) => {
  const left = 2 - ids.length;
  const remarks = left === 0 ? [] : [`The filters leave out ${left} problem${left > 1 ? "s" : ""}.`];

  test(`selects ${JSON.stringify(ids)} in the library`, async () => {
    const { findings, notChecked } = await diagnose(CAPTURE, { filter });
    expect([findings.map(({ id }) => id), notChecked.filter((text) => text.includes("filters"))]).toEqual([
      ids,
      remarks,
    ]);
  });

  test("sets the command's headline and exit code", async () => {
    const { stdout, code } = await kwire(["diagnose", "-", ...flags.split(" ").filter(Boolean)], CAPTURE);
    const headline = ["No matching problems found", "1 problem", "2 problems"][ids.length];
    const matchesNothing = flags === "--address :9093" || flags === "--since 22:15:00";
    expect([stdout.split(/ in |:/)[0], code]).toEqual(
      matchesNothing ? ["Nothing was checked", 1] : [headline, ids.length > 0 ? 3 : 0],
    );
    for (const remark of remarks) expect(stdout).toContain(remark);
  });
});

test("a filter also selects the flows", async () => {
  const { flows } = await diagnose(CAPTURE, { filter: { topic: ["clicks"] } });
  expect(flows!.map(({ topic }) => topic)).toEqual(["clicks"]);
});

test.each(["10.0.0.1:9092", "10.0.0.1", ":9092"])("%s selects a finding without any exchange", async (address) => {
  const script = new Script();
  script.connect("app").produce(0);
  script.refuse(1, 1);
  expect((await diagnose(script.bytes(), { filter: { address: [address] } })).findings).toHaveLength(1);
});

test("a filter finds a case beyond the first 20, also late in a long capture", async () => {
  const script = new Script();
  const app = script.connect("app");
  for (const i of range(9000)) app.ask(i, "ApiVersions", {}, {});
  for (const i of range(25))
    script.connect(`app-${i}`).ask(9000, i === 24 ? "Heartbeat" : "ListOffsets", {}, { throttleTimeMs: 2000 });
  const { findings } = await diagnose(script.bytes(), { filter: { api: ["Heartbeat"] } });
  expect(findings.map(({ subjects }) => subjects)).toEqual([["app-24"]]);
});

test.each([
  ["--api", "Prodcue"],
  ["--since", "yesterday"],
])("%s %s is refused", async (flag, value) => {
  const { stdout, stderr, code } = await kwire(["diagnose", "-", flag, value], CAPTURE);
  expect([stdout, stderr.includes(value), code === 0 || code === 3]).toEqual(["", true, false]);
});
