import { isUtf8 } from "node:buffer";
import { KwireError } from "../../../core/error/index.ts";
import { decodeLeniently } from "../../../core/text/index.ts";
import { decodeJavaProperties, readSmallFile } from "../small-files.ts";
import type { ApplicationSettings } from "./application/application.ts";
import { KCAT_KEYS } from "./client-keys.ts";
import { linesOf, type Property, parseJavaProperties, parseKcatProperties } from "./properties.ts";
import type { UnusedSetting } from "./unused.ts";

/** The hint for a file that is missing, or in an unknown format. */
export const HOW_TO_WRITE: string =
  "Check the path, or write your client's settings into that file, one per line. For example: bootstrap.servers=HOST:PORT, " +
  "security.protocol=SASL_SSL, ssl.ca.location=ca.pem, sasl.mechanism=SCRAM-SHA-512, sasl.username=USER, sasl.password=PASSWORD";

/** Keys that only Java's files have. */
const JAVA_KEY = /^(?:ssl\.truststore\.|ssl\.keystore\.(?:type|key|certificate)|config\.providers|sasl\.jaas\.config$)/;
/** Keys of Java that only the newest librdkafka has. Next to them, kcat's keys must not turn off the checks of TLS. */
const ADOPTED_KEY = /^(?:max\.poll\.records$|share\.|sasl\.oauthbearer\.(?:assertion|client\.credentials|sub)\.)/;
/** Keys that Java ignores. */
const KCAT_KEY =
  /^(?:metadata\.broker\.list|sasl\.(?:mechanisms|username|password|oauthbearer\.(?:config|extensions|method|client\.(?:id|secret)))|https\.ca\.\w+|ssl\.(?:ca|certificate|crl)\.\w+|ssl\.key\.(?:location|pem)|enable\.ssl\.certificate\.verification)$/;
/** The only form of JAAS that kcat converts. */
const KCAT_JAAS =
  /^sasl\.jaas\.config=org\.apache\.kafka\.common\.security\.plain\.PlainLoginModule\s*required\s*username="[^"]+"\s*password="[^"]/;
/** kcat takes the rest of a longer line for a new line. */
const MAX_KCAT_LINE_BYTES = 511;

/** The settings of a file. Java and kcat read backslashes differently. */
export interface Readings {
  application?: ApplicationSettings;
  unused?: UnusedSetting[];
  /** The prefix that `--config-section` chose in a client's own file. */
  prefix?: string;
  format?: "jaas" | "unknown";
  /** Whether the file starts with the byte order mark of UTF-8. */
  hasBom?: boolean;
  /** Whether kcat would refuse the file. */
  isOnlyForJava: boolean;
  /** Whether it has a key that only librdkafka has, and none that only Java has. */
  isForKcat?: boolean;
  /** The settings as the more likely tool reads them. */
  likely: readonly Property[];
  /** The settings as the other tool reads them, unless it refuses the file. */
  other?: readonly Property[] | undefined;
}

/**
 * Reads a file, and decides which tool it was written for.
 * @throws KwireError `file`
 */
export function readingsOf(path: string, bytes: Uint8Array = readSmallFile(path, HOW_TO_WRITE)): Readings {
  const lines = linesOf(decodeLeniently(bytes), path);
  const binary = lines.findIndex((line) => line.includes("\0"));
  if (binary >= 0)
    throw new KwireError("expected key=value, got binary data", {
      code: "file",
      location: `${path}, line ${binary + 1}`,
    });
  const isOnlyForJava = lines.some(isRefusedByKcat);
  let forJava = parseJavaProperties(lines);
  const hasJavaKey = forJava.some(({ key }) => JAVA_KEY.test(key));
  // Kafka's tools read ISO-8859-1, so UTF-8 would give another user name and password than theirs.
  if (hasJavaKey || !isUtf8(bytes)) forJava = parseJavaProperties(linesOf(decodeJavaProperties(bytes), path));
  const forKcat = parseKcatProperties(lines);
  const hasKcatKey = forKcat.some(({ key }) => KCAT_KEY.test(key));
  const hasKcatSyntax = hasKcatKey && !hasJavaKey && !hasContinuedLine(lines);
  if (hasKcatSyntax) return { isOnlyForJava, isForKcat: true, likely: forKcat, other: forJava };
  return { isOnlyForJava, likely: forJava, other: isOnlyForJava ? undefined : forKcat };
}

/** @source kcat's read_conf_file */
function isRefusedByKcat(line: string): boolean {
  if (Buffer.byteLength(line) > MAX_KCAT_LINE_BYTES) return true;
  const text = line.trim();
  const isSkipped = text === "" || text.startsWith("#");
  if (isSkipped || KCAT_JAAS.test(text)) return false;
  const [, key = ""] = /^([\w.]+)\\*=/.exec(text) ?? [];
  if (ADOPTED_KEY.test(key)) return true;
  return !KCAT_KEYS.has(key) && !KCAT_KEYS.has(key.replace(/^topic\./, ""));
}

/** Whether a backslash is followed by a line that kcat would refuse. */
function hasContinuedLine(lines: readonly string[]): boolean {
  return lines.some((line, index) => line.endsWith("\\") && isRefusedByKcat(lines[index + 1] ?? ""));
}
