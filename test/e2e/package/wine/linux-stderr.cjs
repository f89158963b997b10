// Node reads `process.stderr` whenever a socket closes. Under Wine, that throws if standard error is a Linux pipe.
const { createWriteStream } = require("node:fs");

Object.defineProperty(process, "stderr", { value: createWriteStream("", { fd: 2 }) });
