// Ends the process on a Node that is too old, which would otherwise fail with an error about some syntax. It runs before
// each npm script and begins the bundled command, so every Node must be able to run it. A test compares it with `engines`.
if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(`kwire: expected Node 26 or later, got ${process.versions.node}.`);
  process.exit(1);
}
