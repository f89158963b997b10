import type { ApplicationSettings } from "./application.ts";
import { nameForSpring } from "./spring.ts";

const COMPOSE_ENVIRONMENT = /^services\.[^.]+\.environment\b\.?/;

/** Returns the name that one of Kafka's keys has in a file, or would have. */
export function spellKey({ sections, syntax }: ApplicationSettings, key: string): string {
  const { prefix, isSpring, settings } = sections[0]!;
  const written = settings.get(key);
  if (written?.name && !written.isEntry) return written.name;
  const [environment] = COMPOSE_ENVIRONMENT.exec(prefix) ?? [];
  if (environment) {
    const start = prefix.slice(environment.length).toLowerCase().replaceAll("_", ".");
    return toVariable(start.startsWith("spring.kafka") ? nameForSpring(start, key) : `${start}${start && "."}${key}`);
  }
  const isPerRole = settings.get("bootstrap.servers")?.name?.toLowerCase().replaceAll("_", ".").startsWith(prefix);
  const parent = prefix.endsWith(".binder") ? `${prefix}.configuration` : prefix;
  const name = isSpring ? nameForSpring(isPerRole ? prefix : "spring.kafka", key) : `${parent}${parent && "."}${key}`;
  return syntax === "env" ? toVariable(name) : name;
}

function toVariable(name: string): string {
  return name.toUpperCase().replace(/[.-]/g, "_");
}

/** Writes a line `key=value` with a file's names and syntax. */
export function spellLine(application: ApplicationSettings, line: string): string {
  const key = line.split("=")[0]!;
  const name = spellKey(application, key).replace(COMPOSE_ENVIRONMENT, "");
  const isResource =
    (application.sections[0]!.isSpring || name.startsWith("SPRING_KAFKA")) &&
    key.endsWith(".location") &&
    !/properties/i.test(name);
  let value = `${isResource ? "file:" : ""}${line.slice(key.length + 1)}`;
  const { protocolSource, settings } = application.sections[0]!;
  if (key === "security.protocol" && protocolSource) {
    const togglesTls = value.endsWith("SSL") !== settings.get(key)!.value.endsWith("SSL");
    if (protocolSource === "login" || !togglesTls) return `# The application's code must connect with ${value}.`;
    value = String(value.endsWith("SSL"));
  }
  if (application.syntax === "yaml") return `${name}: ${value}`;
  return application.syntax === "env" && value.includes(" ") ? `${name}='${value}'` : `${name}=${value}`;
}
