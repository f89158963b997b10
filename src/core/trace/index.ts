/** The tree that says what each byte is, as data, and functions to walk it. @module */

export { type CrcMistake, type Finding, type Found, isFault, type Misfit } from "./finding.ts";
export {
  createNode,
  encodingOf,
  findingOf,
  keyOf,
  kindOf,
  layoutOfNode,
  type Node,
  type NodeKind,
  type NodeValue,
  type Notes,
  note,
  notesOf,
  type Part,
  prefixOf,
  type RecordFacts,
  typeOfValue,
} from "./node.ts";
export {
  CONTENT,
  type DescribedPart,
  type FormatKind,
  type FormatPart,
  formatPart,
  LEFTOVER,
  LENGTH,
  type PrefixEncoding,
  UNDECODED,
} from "./part.ts";
export { joinPath } from "./path.ts";
export { hasPayload, type PayloadFacts, type PayloadPart, payloadFactsOf } from "./payload-part.ts";
export { MAX_NODES, type NodeBudget, Tracer } from "./tracer.ts";
export { faultsIn, nodesAt, pathOf, shiftNodes, walk } from "./walk.ts";
