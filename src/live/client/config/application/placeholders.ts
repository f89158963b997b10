import { KwireError } from "../../../../core/error/index.ts";
import type { Property } from "../properties.ts";
import type { Resolved } from "../providers.ts";
import { squashName } from "./documents.ts";

const MAX_DEPTH = 16;
const MAX_STEPS = 10_000;
const MAX_CHARACTERS = 16 << 20;
/** Templates, Maven's filters, and the ciphertexts of Spring Cloud and Jasypt. */
const FOR_ANOTHER_TOOL = /\{\{ ?[\w.][^{}]*\}\}|^@[\w.-]+@$|^\{cipher\}.*|^ENC\(.*\)$/;
const SHELL_FORM = /^(?<name>[^:?+-]*)(?:(?<operator>:?[-?+])(?<operand>.*))?/s;
const SPRING_FORM = /^(?<name>[^:]*)(?::(?<operand>.*))?/s;
/** Spring only finds other spellings of a key for a name in this form. @source ConfigurationPropertyName */
const CANONICAL_NAME = /^[a-z\d.-]+$/;
/** Spring would see a default in these, and other programs wouldn't. */
const AMBIGUOUS = /^\$\{(?:(?:env|file):|[^:]*:[-?+=])/;

/** The program that fills a file's placeholders. For an `unknown` one, only unambiguous forms of Spring's count. */
export type PlaceholderSyntax = "spring" | "shell" | "compose" | "unknown";

/** Returns a function that replaces `${NAME}` from the environment, or else from `all`, or else with its default. */
export function createExpander(all: readonly Property[], syntax: PlaceholderSyntax): (property: Property) => Property {
  const isCompose = syntax === "compose";
  const form = isCompose || syntax === "shell" ? SHELL_FORM : SPRING_FORM;
  const spell = { compose: String, shell: squashName, spring: relaxName, unknown: relaxName }[syntax];
  const listNames = ({ key }: Property): string[] => [key, spell(key)];
  const byName = new Map(all.flatMap((property) => listNames(property).map((name) => [name, property])));
  let steps = 0;
  let characters = 0;
  return (property) => {
    const failures: Resolved["failures"] = [];
    const replace = (variable: string, parents: string[]): string => {
      const { name = "", operator = "-", operand } = form.exec(variable.slice(2, -1))!.groups!;
      const upper = name.toUpperCase().replaceAll(".", "_");
      const spellings = isCompose ? [name] : [name, upper.replaceAll("-", ""), upper.replaceAll("-", "_")];
      const exported = spellings.find((spelling) => Object.hasOwn(process.env, spelling));
      const key = form === SHELL_FORM || CANONICAL_NAME.test(name) ? spell(name) : name;
      const defined = parents.includes(key) ? undefined : byName.get(key);
      const value = exported ? process.env[exported] : defined?.value;
      const isSet = operator.startsWith(":") ? Boolean(value) : value !== undefined;
      const isUnclear = operand?.startsWith("//") || (syntax === "unknown" && AMBIGUOUS.test(variable));
      const isMalformed = isCompose && operand === undefined && variable !== `\${${name}}`;
      if (parents.length < MAX_DEPTH && !isMalformed) {
        if (operator.endsWith("+")) return isSet ? expand(operand!, [...parents, ""]) : "";
        if (isSet) return exported ? value! : expand(value!, [...parents, key], defined!.isLiteral);
        if (operator.endsWith("-") && operand !== undefined && !isUnclear) return expand(operand, [...parents, ""]);
      }
      const subject = /^[\w.-]{1,100}$/.test(name) ? `the placeholder \${${name}}` : "a placeholder";
      const problem = isMalformed ? "needs :- before its default" : "has no value. Set it in the environment";
      failures.push({ variable, reason: `${subject} ${problem}` });
      return variable;
    };
    const expand = (text: string, parents: string[], isLiteral = false): string => {
      characters += text.length;
      if (++steps > MAX_STEPS || characters > MAX_CHARACTERS)
        throw new KwireError(`expected at most ${MAX_STEPS} settings and placeholders, with 16 MiB together`, {
          code: "file",
          location: `${property.path}, line ${property.line}`,
        });
      const [variable] = FOR_ANOTHER_TOOL.exec(text) ?? [];
      if (variable) failures.push({ variable, reason: "expected a plain value, got a template or an encrypted one" });
      return isLiteral ? text : replaceOutermost(text, isCompose, (placeholder) => replace(placeholder, parents));
    };
    const value = expand(property.value, listNames(property), property.isLiteral);
    return { ...property, value, failures };
  };
}

function relaxName(name: string): string {
  return name.toLowerCase().replace(/[-_]/g, "");
}

/** Compose also has `$NAME`, and `$$` for a dollar sign. */
function replaceOutermost(text: string, isCompose: boolean, replace: (placeholder: string) => string): string {
  let result = "";
  let start = 0;
  let end = 0;
  let depth = 0;
  for (const { 0: token, index } of text.matchAll(isCompose ? /\$(?:\$|[a-z_]\w*)|\$?\{|\}/gi : /\$?\{|\}/g)) {
    if (!/[{}]/.test(token)) {
      if (depth > 0) continue;
      result += text.slice(end, index) + (token === "$$" ? "$" : replace(`\${${token.slice(1)}}`));
      end = index + token.length;
      continue;
    }
    if (depth === 0 && token !== "${") continue;
    if (depth === 0) start = index;
    depth += token === "}" ? -1 : 1;
    if (depth > 0) continue;
    result += text.slice(end, start) + replace(text.slice(start, index + 1));
    end = index + 1;
  }
  return result + text.slice(end);
}
