// `node bench/cuts.ts [PATTERN] [--seeds N] [--kind TEXT] [--show]`: diagnoses cut variants of the recordings whose name
// matches: a late start, an early end, one host, one broker, and lost packets. It prints each wrong problem, each problem
// that the two cuts of bench/README.md lose, and how many problems stay. `--kind` picks cuts by their kind or title, and
// `--show` prints all their findings.
//
// In a loopback recording, all clients share one IP address, so "one host" is selected by its client ID.
import { parseArgs } from "node:util";
import { CutRecording, FEW_LOST, FILES, LATE } from "../test/troubleshoot/diagnosis/cuts.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seeds: { type: "string", default: "1" },
    kind: { type: "string", default: "" },
    show: { type: "boolean", default: false },
  },
});
const pattern = new RegExp(positionals[0] ?? "");
const stays = new Map([FEW_LOST, LATE].map((title) => [title, { kept: 0, all: 0 }]));
const total = { cuts: 0, wrong: 0 };

for (const file of FILES.filter((name) => pattern.test(name))) {
  const recording = await CutRecording.open(file);
  const done = new Set<string>();
  for (let seed = 1; seed <= Number(values.seeds); seed++)
    for (const cut of recording.cuts(seed)) {
      const { kind, title } = cut;
      if (done.has(title) || !`${kind} ${title}`.includes(values.kind)) continue;
      if (kind !== "lost packets") done.add(title);
      const { findings, wrong, lost } = await recording.try(cut);
      const place = `${file}, ${title}, seed ${seed}`;
      total.cuts++;
      total.wrong += wrong.length;
      for (const { id, summary } of wrong) console.log(`WRONG ${place}: ${id}: ${summary}`);
      for (const { severity, id, summary, details, fix } of values.show ? findings : [])
        console.log([`${place}: ${severity} ${id}: ${summary}`, ...details, fix].join("\n    "));
      const count = stays.get(title);
      if (!count) continue;
      count.all += recording.problems.length;
      count.kept += recording.problems.length - lost.length;
      const rest = findings.map(({ severity, id }) => `${severity} ${id}`).join(", ") || "nothing";
      if (lost.length > 0) console.log(`lost  ${place}: ${lost.join(", ")}; it has ${rest}`);
    }
}
console.log(`${total.cuts} cuts, ${total.wrong} wrong problems`);
for (const [title, { kept, all }] of stays)
  if (all > 0) console.log(`${title}: ${kept} of ${all} problems stay (${((100 * kept) / all).toFixed(1)} %)`);
process.exitCode = total.wrong > 0 ? 1 : 0;
