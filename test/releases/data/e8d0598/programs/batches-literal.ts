// A test's stand-in for the result of `readBatches`.
import { type Batches, readBatches } from "kafka-wire/records";

const { batches, nodes, nodesLeft, inflatedBytes, missing, error, validBytes } = readBatches(new Uint8Array(0));
const literal: Batches = { batches, nodes, nodesLeft, inflatedBytes, missing, error, validBytes };
console.log(literal.batches.length, literal.error);
