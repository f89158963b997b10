// Runs inside Wine, and starts Node with Windows pipes. Node can't open Linux pipes as `process.stdin` under Wine.
// Usage: node.exe windows-pipes.mjs read|close SCRIPT ARGUMENTS. With `close`, it stops reading early, as `head` does.
import { spawn } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";

const [reader, ...args] = process.argv.slice(2);
const input = readFileSync(0);
const child = spawn(process.execPath, args);
child.stdin.end(input);
child.stdout.on("data", (bytes) => {
  writeFileSync(1, bytes);
  if (reader === "close") child.stdout.destroy();
});
child.stderr.on("data", (bytes) => writeFileSync(2, bytes));
child.on("close", (code) => process.exit(code ?? 1));
