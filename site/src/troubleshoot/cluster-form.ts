import type { DiagnosisReport } from "../../../src/troubleshoot/diagnosis/index.ts";
import { keepWork } from "../scripts/kept-work.ts";
import { FindingsPanel } from "../workbench/listing/overview/findings-panel.ts";
import { askCluster, STOPPED, stopAsking } from "./ask-cluster.ts";

/** Shows the form that diagnoses the cluster of `kwire serve`, instead of the command. */
export function showClusterForm(address: string): void {
  const form = document.querySelector<HTMLFormElement>("#ask-cluster")!;
  const control = form.querySelector("button")!;
  const status = form.querySelector("output")!;
  const inputs = [...form.querySelectorAll("input")];
  const panel = new FindingsPanel();
  const textOf = (name: string): string => String(new FormData(form).get(name)).trim();
  let isRunning = false;
  let isUnfinished = false;
  let shown: DiagnosisReport | undefined;

  const say = (text: string, className = ""): void => void Object.assign(status, { textContent: text, className });
  const show = (report: DiagnosisReport): void => {
    shown = report;
    form.after(panel.element);
    panel.show(report);
  };
  const run = async (): Promise<void> => {
    isRunning = true;
    isUnfinished = true;
    control.textContent = "Stop";
    shown = undefined;
    panel.element.remove();
    say("Connecting");
    const choice = { topic: textOf("topic"), group: textOf("group"), seconds: Number(textOf("seconds")) };
    const result = await askCluster(choice, say);
    isRunning = false;
    isUnfinished = result === STOPPED;
    control.textContent = "Diagnose";
    if ("error" in result) return say(result.error, "no");
    // The panel shows the headline. Screen readers get it from here.
    say(result.report.headline, "sr");
    show(result.report);
  };
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    if (isRunning) stopAsking();
    else void run();
  });
  form.querySelector("code")!.textContent = address;
  form.hidden = false;
  document.getElementById("cluster-command")!.hidden = true;

  const kept = keepWork(address, () => ({ values: inputs.map(({ value }) => value), report: shown, isUnfinished }));
  for (const [i, input] of inputs.entries()) input.value = kept?.values[i] ?? input.value;
  if (kept?.isUnfinished) say("The diagnosis stopped when you reloaded or left this page. Start it again.");
  if (!kept?.report) return;
  say("This is your last diagnosis. To see the cluster as it is now, diagnose it again.");
  show(kept.report);
}
