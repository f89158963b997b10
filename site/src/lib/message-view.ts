import type { Specimen } from "../../../src/core/protocol/index.ts";
import { kindOf, type Node } from "../../../src/core/trace/index.ts";
import { toHex } from "../../../src/core/wire/index.ts";
import { listContentsIn } from "../../../src/inspect/formats/index.ts";
import { caption, errorCodesOf, listAbsentFields, type Region } from "../../../src/inspect/render/index.ts";
import { subjectOf } from "../../../src/inspect/samples/index.ts";
import { absentFieldsHtml } from "../message/absent-fields.ts";
import { regionsIn } from "../message/byte-layout.ts";
import { renderSplit, type SplitHtml } from "../message/split.ts";
import { type Traced, tracedBytes } from "../message/traced.ts";
import { isReadableInBrowser } from "./browser-reading.ts";
import { toWorkbenchFragment } from "./bytes-fragment.ts";
import { catalog } from "./catalog.ts";
import { renderContentHtml } from "./formats.ts";
import { linkNames } from "./link-names.ts";
import { schemaHtml } from "./schema-html.ts";
import { TREE_LINKS } from "./tree-links.ts";

/** A message of a reference page. */
export interface MessageView {
  /** `request`, `response` or `message`: the start of the page's IDs and addresses. */
  id: string;
  title: string;
  /** `VoteRequest v2, request header v2, 83 bytes on the wire`. */
  caption: string;
  html: SplitHtml;
  /** The fields that the tree lacks; empty if it has all. */
  absentFields: string;
  regions: ReadonlySet<Region>;
  hex: string;
  /** The part of the workbench's address that opens these bytes; undefined if it can't read them. */
  share: string | undefined;
  /** The command that reads these bytes from standard input. */
  command: string;
  size: number;
  /** What its `bytes` fields contain. */
  bytesFields: readonly { title: string; html: string }[];
  schema: string;
  /** The address of the schema in Kafka's repository; undefined if it isn't Kafka's. */
  schemaUrl: string | undefined;
  /** `VoteRequest:2`. */
  vectors: string;
}

/** Makes the view of one sample of a message. */
export function messageView(specimen: Specimen, isSmallest: boolean): MessageView {
  const { layout, bytes, root, direction, api } = specimen;
  const { id, title } = headingOf(specimen);
  const message = tracedBytes(bytes, root, direction ?? "body");
  const page = api?.name ?? layout.name;
  // The tree is one stop for the Tab key.
  const renderText = (text: string): string => linkNames(text, { page, isTabStop: false });
  const selected = (direction === "response" && errorCodesOf(root)?.node) || firstSelected(message);
  const subject = subjectOf(specimen);
  const isReadable = isReadableInBrowser(catalog, { subject, bytes, locks: [] });
  return {
    id,
    title,
    caption: caption(specimen),
    html: renderSplit(message, { catalog, id, isSample: isSmallest, selected, renderText, ...TREE_LINKS }),
    absentFields: absentFieldsHtml(listAbsentFields(layout, root), id, (text) => linkNames(text, { page })),
    regions: regionsIn(message),
    hex: toHex(bytes),
    share: isReadable ? toWorkbenchFragment(subject, bytes) : undefined,
    command: commandFor(specimen),
    size: bytes.length,
    vectors: `${layout.name}:${layout.version}`,
    bytesFields: listContentsIn(layout).map(({ content, names }) => ({
      title: `inside ${names.join(", ")}`,
      html: renderContentHtml(content, "../../"),
    })),
    schema: schemaHtml(specimen),
    schemaUrl: catalog.schemaUrl(layout.name, layout.version),
  };
}

/** The ID and the title of a message's part of a page: `request` and `Request`. */
export function headingOf({ direction }: Specimen): Pick<MessageView, "id" | "title"> {
  const id = direction ?? "message";
  return { id, title: id.charAt(0).toUpperCase() + id.slice(1) };
}

/** The API key of a request; otherwise the first field of the body. */
function firstSelected({ leaves, parents }: Traced): Node {
  const key = leaves.find(({ node }) => node.of.kind === "field" && node.of.name === "RequestApiKey");
  const body = leaves.find(({ node }) => kindOf(parents.get(node) ?? node) === "body");
  return (key ?? body ?? leaves[0]!).node;
}

function commandFor({ api, direction, layout }: Specimen): string {
  if (direction === "request") return "kwire decode";
  if (direction === "response") return `kwire decode ${api!.name} ${layout.version} --response`;
  return `kwire decode ${layout.name} ${layout.version}`;
}
