import { parseFault } from "../../cluster/index.ts";
import { parseCall } from "../calls/parse-call.ts";
import { nameCase } from "../cases/common.ts";
import { type ClientResult, nameRole } from "../check.ts";
import type { FaultCase } from "../fault-cases/fault-case.ts";
import type { CaseTrial } from "./case-runner.ts";
import { keepFaults } from "./shrink-case.ts";

/** A shorter poll ends before a client can join its group. */
const SHORT_POLL_MS = 100;

/** Stored files of known failures can name the findings of some rules by these IDs. */
// biome-ignore format: a table
const FORMER_IDS = [
  { role: "producer", symptoms: ["other/confirm-only-stored", "other/write-once", "lost/confirm-only-stored"], rules: ["chosen-partition"] },
  { role: "producer", symptoms: ["other/confirm-only-stored", "other/write-once"],
    rules: ["record-timestamp", "record-headers", "opaque-bytes", "record-offset"] },
  { role: "consumer", symptoms: ["other/deliver-in-order"],
    rules: ["record-timestamp", "record-headers", "opaque-bytes", "tombstone", "offset-gaps", "control-batch", "skip-aborted"] },
];

/** A failure or a note of an exploration. */
export interface ExploredFinding {
  id: string;
  /** The run of its smallest case. */
  trial: CaseTrial;
  /** How many generated cases have shown it. */
  caseCount: number;
  /** How often its smallest case failed when it ran again. */
  replays?: { failed: number; total: number };
  shrinkCount?: number;
  /** Other stops with its ID. If its smallest case turns out to recover, these get their turn. */
  variants?: CaseTrial[];
  /** Why it isn't confirmed. */
  doubt?: string | undefined;
}

/** Whether the client only stalled or stopped, which a busy machine can cause too. */
export function isStop({ harm }: ClientResult): boolean {
  return harm === "stalled" || harm === "stopped";
}

/** Names what went wrong, whatever caused it: `producer/lost/sequence-not-reused`. */
export function nameSymptom({ check, result, harm, ruleId }: ClientResult): string {
  return [nameRole(check), harm ?? result, ruleId !== check.rule && ruleId].filter(Boolean).join("/");
}

/**
 * Makes an ID that doesn't depend on the seed. Many faults can trigger one bug, so the broken rule names it.
 * All stalls break the same rule, so there the triggers of the smallest case tell bugs apart.
 */
export function nameFinding({ result, faultCase, run }: CaseTrial): string {
  const id = `explore/${nameSymptom(result)}`;
  if (result.result === "note" && run.state.judgement?.harm === "stopped") return `${id}/stopped`;
  if (!isStop(result) || result.ruleId !== result.check.rule) return id;
  return `${id}/${listTriggers(faultCase).join("+") || "no-fault"}`;
}

/** Returns the IDs that an older file of known failures can have for a finding. */
export function listFormerIds(id: string): string[] {
  return FORMER_IDS.filter(({ role, rules }) => rules.some((rule) => id === `explore/${role}/other/${rule}`)).flatMap(
    ({ role, symptoms }) => symptoms.map((symptom) => `explore/${role}/${symptom}`),
  );
}

/** Names the API that a fault hits. Silence has its own name, because a library's timeouts decide there, whatever the API is. */
function nameTrigger(line: string): string {
  const { api, kind } = parseFault(line);
  return kind.needsTimeout ? "silence" : nameCase(api!);
}

/** Every case with calls has a first one and usual polls, so those aren't triggers. */
function nameCallTrigger(line: string, index: number): string | undefined {
  const call = parseCall(line);
  if (call.call === "poll") return call.timeoutMs < SHORT_POLL_MS ? "short-poll" : undefined;
  return index > 0 ? call.call : undefined;
}

/** Lists what can make a case stall: its faults, its calls, its log and its close. */
export function listTriggers({ faults, calls, log, closeAfter }: FaultCase): string[] {
  const others = [log !== "plain" && log, closeAfter > 0 && "close", ...calls.map(nameCallTrigger)];
  return [...new Set([...faults.map(nameTrigger), ...others.filter((name) => typeof name === "string")])].sort();
}

/** Returns a case without some of its triggers. */
export function removeTriggers(faultCase: FaultCase, triggers: readonly string[]): FaultCase {
  const { calls, log, closeAfter } = faultCase;
  return {
    ...keepFaults(faultCase, (line) => !triggers.includes(nameTrigger(line))),
    calls: calls.filter((line, index) => !triggers.includes(nameCallTrigger(line, index)!)),
    log: triggers.includes(log) ? "plain" : log,
    closeAfter: triggers.includes("close") ? 0 : closeAfter,
  };
}

/** Counts the lines that shrinking can remove. */
export function countSteps({ faults, calls }: FaultCase): number {
  return faults.length + calls.length;
}

/** Lists what a case consists of, without counts, partitions and times. */
export function listIngredients(faultCase: FaultCase): string[] {
  const { workload, release, features, faults, calls } = faultCase;
  const ofApplication = [
    ...calls.slice(0, 1).map((line) => `first ${parseCall(line).call}`),
    ...listTriggers({ ...faultCase, faults: [] }),
  ];
  const kinds = faults.map((line) => {
    const { api, word, passingError, isAfter, times } = parseFault(line);
    const kind = `${api} ${passingError?.error ?? word} ${isAfter ? "after" : "before"}`;
    return times > 1 ? [kind, `${kind}, lasting`] : [kind];
  });
  return [workload, ...(release === "4.4" ? [] : [release]), ...features, ...ofApplication, ...kinds.flat()];
}
