import { defaultCatalog, formatVersions } from "../../core/catalog/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { attributeBits } from "../../core/records/index.ts";
import { listRuleAreas } from "../../core/rules/index.ts";
import {
  findFormatPage,
  findRecordPage,
  findTypePage,
  type RecordPage,
  type TypePage,
  traceRecordPage,
  types,
} from "../../inspect/encodings/index.ts";
import { gridTitle, regionLeaves, renderHexGrid, renderTree } from "../../inspect/render/index.ts";
import { formatSiteLink } from "../io/served-site.ts";
import { paintRegion, style } from "../io/style.ts";
import { table } from "../io/table.ts";
import { prose } from "../io/wrap.ts";
import { usage } from "./arguments.ts";
import { formatRules } from "./guide.ts";
import { renderFormat, renderFormatList } from "./show-format.ts";

/**
 * Renders the page of a primitive type, a record structure or a format, or the lists `types` and `formats`.
 * Returns undefined for other names.
 * @param part the flag that selects a part of the page: `tree`
 */
export function renderEncoding(
  name: string,
  version: number | undefined,
  part: string | undefined,
): string | Uint8Array | undefined {
  const type = findTypePage(name);
  if (type || name.toLowerCase() === "types") {
    if (version !== undefined) throw usage("show", `${name}: a type has no versions`);
    if (part) throw usage("show", `--${part} needs an API or a message, got ${name}`);
    return type ? renderType(type) : types.map(renderType).join("\n");
  }
  const format = findFormatPage(name);
  if (format || name.toLowerCase() === "formats") {
    if (version !== undefined) throw usage("show", `${name}: a format has no versions`);
    if (format) return renderFormat(format, part);
    if (part) throw usage("show", `--${part} needs one format, such as lz4`);
    return renderFormatList();
  }
  const page = findRecordPage(name);
  return page && renderRecordPage(page, version ?? page.magics.at(-1)!, part);
}

function renderType({ name, rule, examples }: TypePage): string {
  const rows = examples.map(({ value, hex, bits }) => ({ value, bytes: hex, ...(bits && { bits }) }));
  return `${style("bold", name)}\n\n${prose(rule)}\n\n${table(rows)}`;
}

function renderRecordPage(page: RecordPage, magic: number, part: string | undefined): string | Uint8Array {
  if (!page.magics.includes(magic))
    throw new KwireError(`expected ${page.name} v${formatVersions(page.magics)}, got v${magic}`, {
      code: "unknown-version",
      hint: "MessageSet is v0 and v1 of the record format, and RecordBatch is v2",
    });
  const catalog = defaultCatalog();
  const { bytes, root } = traceRecordPage(catalog, page, magic);
  const hex = renderHexGrid(bytes, regionLeaves(root, "body"), paintRegion);
  const tree = renderTree(root, { catalog });
  if (part === "bytes") return bytes;
  if (part === "hex") return hex;
  // The tree of a structure has each of its fields.
  if (part === "tree" || part === "fields") return tree;
  if (part === "rules" && magic === 2)
    return formatRules(listRuleAreas().find(({ id }) => id === "records")!.rules, true);
  if (part) throw usage("show", `--${part} needs an API or a message, got ${page.name}`);
  const bits = attributeBits(magic).map(({ value, name, about }) => ({ bit: value, name, meaning: about }));
  return [
    `${style("bold", page.name)} (magic ${magic})\n`,
    `${prose(page.about)}\n`,
    `${gridTitle(bytes.length)}\n`,
    hex,
    tree,
    ...(root.of.kind === "record-batch" ? [`${style("bold", "Attributes")}\n`, table(bits)] : []),
    `${formatSiteLink("Guide", "guides/record-batches/")}\n`,
  ].join("\n");
}
