// @ts-nocheck: values of every message pass through here.
// `node measure.mjs CODEC WORKLOAD/OPERATION [--pollute]`: checks the result of one operation, and prints its CPU time in ns.
// Each gets a process of its own, because V8 compiles for the types that it has seen.
import { equal } from "node:assert/strict";
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { do_not_optimize as keep, measure } from "mitata";
import { workloads } from "./workloads.mjs";

const [path, key, pollutes] = process.argv.slice(2);
const [id, operation] = key.split("/");
const codecs = (await import(pathToFileURL(path))).workloads;
const bytesOf = (name) => readFileSync(`data/${name}.bin`);

const run = await checked(codecs[id], bytesOf(id), workloads[id].count);
if (pollutes) await runOthers();
const isAsync = run() instanceof Promise;
for (const end = now() + 300e6; now() < end;) for (let i = 0; i < 10; i++) isAsync ? await run() : run();
const { avg } = await measure(isAsync ? async () => keep(await run()) : () => keep(run()), {
  min_cpu_time: 500e6,
  now,
});
console.log(JSON.stringify({ avg }));

async function checked(codec, bytes, count) {
  if (operation === "decode") {
    const value = await codec.decode(bytes);
    if (count && codec.check) equal(codec.check(value), count);
    return () => codec.decode(bytes);
  }
  const value = await (codec.input ?? codec.decode)(bytes);
  const written = await codec.encode(value);
  equal(written.length, bytes.length);
  if (codec.exact === undefined) equal(Buffer.compare(written, bytes), 0);
  return () => codec.encode(value);
}

/** A client handles many messages in one process. */
async function runOthers() {
  for (const [other, codec] of Object.entries(codecs)) {
    if (other === id) continue;
    const bytes = bytesOf(other);
    const value = codec.encode && (await (codec.input ?? codec.decode)(bytes));
    for (const end = now() + 40e6; now() < end;) {
      await codec.decode?.(bytes);
      await codec.encode?.(value);
    }
  }
}

/** The CPU time of all threads, so garbage collection and compiling count. */
function now() {
  const { user, system } = process.cpuUsage();
  return (user + system) * 1e3;
}
