/** A line of Wireshark's details, with those below it. */
export interface Item {
  /** The filter: `kwire.topic`. */
  name: string;
  /** The text on display: `PartitionIndex: 0`. */
  text: string;
  /** The value. */
  show: string;
  /** Its bytes. */
  hex: string;
  /** Whether it is no part of the bytes. */
  isGenerated: boolean;
  items: Item[];
}

const ENTITIES: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" };

/** Reads tshark's PDML. @returns the Kafka messages of each packet */
export function readPdml(pdml: string): Item[][] {
  const packets: Item[][] = [];
  let open: Item[] = [];
  for (const [, end, tag, attributes, close] of pdml.matchAll(/<(\/?)(packet|proto|field)\b([^>]*?)(\/?)>/g)) {
    if (end) {
      open.pop();
      continue;
    }
    const text = (name: string): string => {
      const value = new RegExp(` ${name}="([^"]*)"`).exec(attributes!)?.[1] ?? "";
      return value.replace(/&(?:#x([0-9a-f]+)|(\w+));/gi, (_, hex: string | undefined, entity: string) =>
        hex ? String.fromCodePoint(Number.parseInt(hex, 16)) : ENTITIES[entity]!,
      );
    };
    const item: Item = {
      name: text("name"),
      text: text("showname"),
      show: text("show"),
      hex: text("value"),
      isGenerated: text("size") === "0" && text("show") !== "",
      items: [],
    };
    if (tag === "packet") packets.push([]);
    else if (item.name === "kwire" && tag === "proto") packets.at(-1)!.push(item);
    open.at(-1)?.items.push(item);
    if (!close) open = [...open, item];
  }
  return packets;
}
