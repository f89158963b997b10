import { expect, test } from "vitest";
import { diagnose } from "../../../src/public/traffic.ts";
import { Incident, WAYS } from "./hidden-culprits.ts";
import { RECORDINGS } from "./recorded.ts";

/** These culprits use TLS already, and get no further than their first message. */
const WITHOUT_REQUESTS = ["tls-mismatch-kafkajs.pcap.gz", "tls-mismatch-franz.pcap.gz"];
const INCIDENTS = RECORDINGS.filter(
  ({ file, finding, severity }) => finding && !severity && !WITHOUT_REQUESTS.includes(file),
);
const FILES = [...new Set(INCIDENTS.map(({ file }) => file))];

test.for(FILES)("%s never passes if its culprit is unreadable", async (file) => {
  const incident = await Incident.open(file);
  const passes: string[] = [];
  for (const [title, way] of Object.entries(WAYS))
    for (const start of ["early", "late"] as const) {
      const { result } = await diagnose(incident.hide(way, start));
      if (result === "clean" || result === "unproven") passes.push(`${title}, ${start}: ${result}`);
    }
  expect(passes).toEqual([]);
});

test("without the culprit, the healthy client passes", async () => {
  const incident = await Incident.open("record-too-large-kafkajs.pcap.gz");
  expect(await diagnose(incident.hide(() => [], "early"))).toMatchObject({ result: "clean", findings: [] });
});
