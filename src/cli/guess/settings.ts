import { defaultCatalog } from "../../core/catalog/index.ts";
import { findFormatPage } from "../../inspect/encodings/index.ts";
import { listStatements } from "../../inspect/specification/index.ts";
import { CLIENT_SETTINGS, SERVER_SETTINGS } from "../../troubleshoot/advice/index.ts";
import { allSituations, type SituationStep, stepsOf } from "../../troubleshoot/situations/index.ts";
import { labelled } from "../commands/guide.ts";
import { style } from "../io/style.ts";
import { table } from "../io/table.ts";
import { prose } from "../io/wrap.ts";
import type { Meaning } from "./meaning.ts";

/** A setting in one place. Topics and clients can have settings with the same name. */
interface PlacedSetting {
  names: readonly string[];
  text: string;
}

/** The pages in `catalog/formats/` whose first table has a setting in each row. */
const SETTING_PAGES = ["topic-settings", "share-group-settings"];

/** Lists the settings of topics and share groups, and those of clients and servers that kwire's advice names. */
export function listSettings(): Meaning[] {
  const settings = [...SETTING_PAGES.flatMap(listPageSettings), ...listClientSettings(), ...listServerSettings()];
  return [...new Set(settings.flatMap(({ names }) => names))].map((name) => ({
    kind: "setting",
    names: [name],
    command: ["show", "setting", name],
    render: () =>
      renderSetting(
        name,
        settings.filter(({ names }) => names.includes(name)),
      ),
  }));
}

function listPageSettings(slug: string): PlacedSetting[] {
  const { columns, rows } = findFormatPage(slug)!.sections[0]!.table!;
  return rows.map(([name, ...cells]) => ({
    names: [name!.replaceAll("`", "")],
    text: `As a ${columns[0]!.toLowerCase()}:\n\n${cells.map((cell, i) => labelled(columns[i + 1]!, cell)).join("")}`,
  }));
}

function listClientSettings(): PlacedSetting[] {
  return Object.entries(CLIENT_SETTINGS).map(([javaName, { libraries }]) => {
    const rows = Object.entries(libraries).map(([library, setting]) => ({
      library,
      name: setting.name,
      default: formatDefault(setting),
    }));
    return { names: [javaName, ...rows.map(({ name }) => name)], text: `As a client setting:\n\n${table(rows)}` };
  });
}

function listServerSettings(): PlacedSetting[] {
  return Object.entries(SERVER_SETTINGS)
    .filter(([, { of }]) => of !== "topic")
    .map(([name, setting]) => {
      const amount = formatDefault(setting);
      return { names: [name], text: `A ${setting.of} setting.${amount && ` Default: ${amount}.`}\n` };
    });
}

function formatDefault({ default: amount, unit }: { default?: number; unit?: string }): string {
  if (amount === undefined) return "";
  if (!Number.isFinite(amount)) return "no limit";
  return unit === "count" ? String(amount) : `${amount} ${unit === "duration" ? "ms" : unit}`;
}

function renderSetting(name: string, places: readonly PlacedSetting[]): string {
  const mentions = listStatements(defaultCatalog())
    .filter(({ text }) => text.includes(`\`${name}\``))
    .filter(({ address }) => !SETTING_PAGES.some((slug) => address.startsWith(`formats/${slug}/`)))
    .map(({ address, text }) => `${address}\n  ${prose(text)}\n`);
  const isMeant = (other: string | undefined): boolean => places.some(({ names }) => names[0] === other);
  const namesSetting = ({ text, setting, serverSettings = [] }: SituationStep): boolean =>
    text.includes(`\`${name}\``) || [setting, ...serverSettings].some(isMeant);
  const problems = allSituations()
    .filter((situation) => stepsOf(situation).some(namesSetting))
    .map(({ id }) => `  kwire explain ${id}\n`);
  const toSection = (title: string, rows: string[]): string[] =>
    rows.length > 0 ? [`${style("bold", title)}\n\n${rows.join("")}`] : [];
  return [
    `${style("bold", name)}\n`,
    ...places.map(({ text }) => text),
    ...toSection("In the reference", mentions),
    ...toSection("Problems that it can affect", problems),
  ].join("\n");
}
