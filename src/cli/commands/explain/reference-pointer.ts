import { type Catalog, resolveMessageName } from "../../../core/catalog/index.ts";
import { listRules } from "../../../core/rules/index.ts";
import { findFormatPage, findRecordPage, findTypePage } from "../../../inspect/encodings/index.ts";
import { style } from "../../io/style.ts";
import { prose } from "../../io/wrap.ts";
import { formatRules } from "../guide.ts";

const QUESTION_WORDS =
  /\b(?:how|what|which|is|are|do|does|can|i|you|to|an?|the|of|in|on|kafka|wire|protocol|api(?! versions))(?:'s)?\b|[?.]/gi;
const ENCODING_WORDS =
  /\b(?:(?:encod|decod|seriali[sz]|pars|structur)(?:e|ed|ing)|read|write|written|format|layout|schema|type|works?|looks? like)\b/gi;

/** Gives the rule or the page of `kwire show` that a question names. Returns undefined if it says anything more. */
export function pointToReference(catalog: Catalog, question: string): string | undefined {
  const subject = question.replace(QUESTION_WORDS, "").replace(ENCODING_WORDS, "").replace(/\s/g, "");
  const copied = resolveMessageName(catalog, question.trim());
  // A name with a version gets a whole command as its hint instead.
  const copiedName = copied?.version === undefined ? copied?.name : undefined;
  const page = findPage(catalog, subject) ?? (copiedName && findPage(catalog, copiedName));
  if (!page) {
    const ruleId = question.trim().toLowerCase().replace(/\s+/g, "-");
    return (
      formatRules(
        listRules().filter(({ id }) => id === ruleId),
        true,
      ) || undefined
    );
  }
  const about = page.about ? `  ${prose(page.about)}\n` : "";
  return `${style("bold", page.name)}\n${about}\n${style("bold", "See its bytes")}\n  kwire show ${page.argument ?? page.name}\n`;
}

function findPage(
  catalog: Catalog,
  name: string,
): { name: string; about?: string | undefined; argument?: string } | undefined {
  // A number could be an error code or a size as well as an API key.
  const api = /^\d+$/.test(name) ? undefined : catalog.findApi(name);
  if (api) return { name: api.name, about: api.request.about };
  const type = findTypePage(name);
  const format = findFormatPage(name);
  return (
    catalog.findMessage(name) ??
    findRecordPage(name) ??
    (format && { name: format.title, about: format.about, argument: format.slug }) ??
    (type && { name: type.name, about: type.rule, argument: type.slug })
  );
}
