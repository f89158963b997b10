import { existsSync } from "node:fs";
import { basename, join, relative, sep } from "node:path";
import { runInNewContext } from "node:vm";
import { KwireError } from "../../../core/error/index.ts";
import { decodeLeniently } from "../../../core/text/index.ts";
import { MAX_SMALL_BYTES, readSmallFile } from "../small-files.ts";
import { linesOf, parseJavaProperties } from "./properties.ts";

const PACKAGE = "org.apache.kafka.common.config.provider.";
/** Limits time: each variable can read a file. */
const MAX_VARIABLES = 32;
const PATTERN_TIMEOUT_MS = 1000;

/** A variable `${provider:path:key}`, whose path can be missing. */
interface Variable {
  path: string;
  key: string;
  /** Returns a parameter of its provider. */
  parameter(name: string): string | undefined;
}

/** A value with its variables replaced. */
export interface Resolved {
  text: string;
  /** The variables that are still in the text, and why. */
  failures: { variable: string; reason: string }[];
}

/** Each returns a variable's value, or throws the reason why it has none. */
const PROVIDERS = new Map<string, (variable: Variable) => string>([
  [`${PACKAGE}EnvVarConfigProvider`, fromEnvironment],
  [`${PACKAGE}FileConfigProvider`, fromFile],
  [`${PACKAGE}DirectoryConfigProvider`, fromDirectory],
]);

/**
 * Replaces the variables of the providers that `config.providers` names. Others are plain text, as in Java.
 * @param get returns another setting of the file, as it is written
 * @source ConfigTransformer
 */
export function resolveVariables(value: string, get: (key: string) => string | undefined): Resolved {
  const names = get("config.providers")?.split(",") ?? [];
  const declared = new Set(names.map((name) => name.trim()));
  const failures: Resolved["failures"] = [];
  let count = 0;
  let size = 0;
  const pieces = value.split(/(?<=\})/).map((piece) => {
    const start = piece.indexOf("${");
    if (start < 0 || !piece.endsWith("}")) return piece;
    const variable = piece.slice(start);
    const [name, ...parts] = variable.slice(2, -1).split(":");
    if (!declared.has(name!) || parts.length === 0) return piece;
    count++;
    if (count > MAX_VARIABLES || size > MAX_SMALL_BYTES)
      throw failure(`expected at most ${MAX_VARIABLES} variables with 4 MiB together`);
    try {
      const text = lookUp(`config.providers.${name}`, parts, get);
      size += text.length;
      return piece.slice(0, start) + text;
    } catch (error) {
      if (!(error instanceof KwireError)) throw error;
      failures.push({ variable, reason: `provider ${name}: ${error.message}` });
      return piece;
    }
  });
  return { text: pieces.join(""), failures };
}

function lookUp(prefix: string, parts: string[], get: (key: string) => string | undefined): string {
  const provider = PROVIDERS.get(get(`${prefix}.class`)?.trim() ?? "");
  if (!provider) throw failure(`expected ${prefix}.class to be Kafka's provider for variables, files or directories`);
  const path = parts.length > 1 ? parts.shift()! : "";
  return provider({ path, key: parts.join(":"), parameter: (name) => get(`${prefix}.param.${name}`) });
}

function failure(reason: string): KwireError {
  return new KwireError(reason, { code: "file" });
}

/** A mistyped variable can have a default value in its key: `${env:NAME:-secret}`. */
function nameOf(key: string): string {
  return /^[\w.-]{1,100}$/.test(key) ? key : "with this name";
}

function fromEnvironment({ path, key, parameter }: Variable): string {
  if (path !== "") throw failure("expected the name of a variable, without a path or a default value");
  const value = Object.hasOwn(process.env, key) ? process.env[key] : undefined;
  if (value === undefined) throw failure(`the environment has no variable ${nameOf(key)}`);
  const pattern = parameter("allowlist.pattern");
  if (pattern !== undefined && !matches(pattern, key)) throw failure(`allowlist.pattern doesn't allow ${nameOf(key)}`);
  return value;
}

function matches(pattern: string, name: string): boolean {
  try {
    const expression = new RegExp(`^(?:${pattern})$`);
    return runInNewContext("expression.test(name)", { expression, name }, { timeout: PATTERN_TIMEOUT_MS });
  } catch {
    throw failure("expected a simple regular expression in allowlist.pattern");
  }
}

function fromFile(variable: Variable): string {
  const path = allowedPath(variable);
  const properties = parseJavaProperties(linesOf(decodeLeniently(readSmallFile(path)), path));
  const property = properties.findLast(({ key }) => key === variable.key);
  if (!property) throw failure(`${path} has no key ${nameOf(variable.key)}`);
  if (property.problem) throw failure(`${path}, line ${property.line}: ${property.problem}`);
  return property.value;
}

function fromDirectory(variable: Variable): string {
  const { key } = variable;
  const path = allowedPath(variable);
  if (basename(key) !== key || !existsSync(join(path, key))) throw failure(`${path} has no file ${nameOf(key)}`);
  return decodeLeniently(readSmallFile(join(path, key)));
}

function allowedPath({ path, parameter }: Variable): string {
  if (path === "") throw failure("expected a path and a key, with a colon between them");
  const allowed = parameter("allowed.paths");
  const isInside = (folder: string): boolean => relative(folder.trim(), path).split(sep)[0] !== "..";
  if (allowed && !allowed.split(",").some(isInside)) throw failure(`allowed.paths doesn't allow ${path}`);
  return path;
}
