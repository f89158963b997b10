// Plays a random service behind the tap, and finds its harm without the tap.
import { scenarioNames } from "../../../../src/live/faults/index.ts";
import type { Remark, TestPlan } from "../../../../src/troubleshoot/verdict/index.ts";
import { inTransaction, scene } from "../scene.ts";
import { Cluster } from "./cluster.ts";
import { DATABASE, type Design, designSystem, type Flow, resultsIn } from "./design.ts";
import { recordsIn, Service, textOf } from "./service.ts";

/** What has gone wrong in a topic, or in the database. */
export interface Harm {
  kind: "lost" | "duplicated" | "reordered" | "uncommitted";
  place: string;
  /** Set if the manual says that the tap can't see it. */
  invisible?: "no request named the topic" | "a database next to a topic" | "reordered before the first send" | false;
}

export async function playSystem(seed: number) {
  const design = designSystem(seed);
  const { flows, fault, expect, trust, allowsDuplicates, hasCheck } = design;
  const cluster = new Cluster(design.partitions);
  const own = scene([], seed, [], cluster);
  const indexes = [0, 1].slice(0, design.partitions);
  for (const flow of flows.filter(({ input }) => input))
    for (const index of indexes) {
      const values = recordsIn(design, index).map((record) => textOf(design, flow, record));
      own.write(values, flow.input, index, design.hasMarkers ? inTransaction(0) : {});
    }
  cluster.endTransaction(true);
  const faults: TestPlan = scenarioNames().includes(fault) ? { scenario: fault } : { faults: [fault] };
  own.startTest({ ...faults, expect, trust, allow: allowsDuplicates ? ["duplicates"] : [] });
  const service = new Service(design, own, cluster);
  service.run();

  const harms = flows.flatMap((flow) => [
    ...flow.targets.flatMap((target) =>
      target === DATABASE ? findLostRows(design, flow, service) : findHarms(design, target, service, cluster),
    ),
    ...findLag(design, flow, service, cluster),
  ]);
  const hasLostRows = harms.some(({ place }) => place === DATABASE);
  const check: Remark = hasLostRows ? ["failure", "Your check failed."] : ["checked", "Your check passed."];
  const rules = own.book.list();
  const stops = rules.filter(({ parsed }) => parsed.kind.stopsProgram);
  return {
    design,
    harms,
    /** Whether the scenario has fitted this service. Otherwise the tap rightly refuses to pass it. */
    hasFault:
      service.host.faults > 0 &&
      (stops.length === 0 || stops.some(({ hits }) => hits > 0)) &&
      rules.every(({ hits, parsed }) => hits > 0 || (parsed.isOptional && parsed.kind.link?.ends !== "kill")),
    report: await own.finalReport(hasCheck ? { check } : {}),
  };
}

/** The database ignores a row that it already has. */
function findLostRows(design: Design, flow: Flow, { database, named }: Service): Harm[] {
  if (resultsIn(DATABASE).every((record) => database.includes(textOf(design, flow, record)))) return [];
  const isNextToTopic = flow.targets.length > 1 && !design.hasCheck;
  const invisible = named.has(flow.input!)
    ? isNextToTopic && "a database next to a topic"
    : "no request named the topic";
  return [{ kind: "lost", place: DATABASE, invisible }];
}

function findHarms(design: Design, place: string, { named, writer }: Service, cluster: Cluster): Harm[] {
  const stored = [0, 1].flatMap((index) => cluster.readCommitted(place, index));
  const recordOf = (value: string): number => Number(/:(\d+)/.exec(value)![1]);
  const firsts = stored.filter((value, at) => stored.findIndex((other) => recordOf(other) === recordOf(value)) === at);
  const sendOrder = [...writer.sent.keys()];
  const isSameKey = (a: string, b: string): boolean => a.split(":")[0] === b.split(":")[0];
  const overtaken = firsts.flatMap((value, at) =>
    firsts
      .slice(0, at)
      .filter((earlier) => isSameKey(earlier, value) && recordOf(earlier) > recordOf(value))
      .map((earlier) => ({ value, earlier })),
  );
  const wasSentLate = overtaken.every(
    ({ value, earlier }) => sendOrder.indexOf(`${place} ${value}`) > sendOrder.indexOf(`${place} ${earlier}`),
  );
  const harms: Harm[] = [];
  if (firsts.length < resultsIn(place).length)
    harms.push({ kind: "lost", place, invisible: !named.has(place) && "no request named the topic" });
  if (firsts.length < stored.length && !design.allowsDuplicates) harms.push({ kind: "duplicated", place });
  if (overtaken.length > 0)
    harms.push({ kind: "reordered", place, invisible: wasSentLate && "reordered before the first send" });
  return harms;
}

function findLag(design: Design, { input, group }: Flow, { named }: Service, cluster: Cluster): Harm[] {
  const isOpen =
    design.kind === "share"
      ? cluster.share.offsetsIn("available", "acquired", "archived").length > 0
      : [0, 1].some(
          (index) => (cluster.commits.get(`${group} ${input} ${index}`) ?? 0) < recordsIn(design, index).length,
        );
  if (!group || !isOpen) return [];
  return [{ kind: "uncommitted", place: input!, invisible: !named.has(input!) && "no request named the topic" }];
}
