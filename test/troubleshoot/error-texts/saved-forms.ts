// The ways in which collectors and exports save the lines of a log.

/** Saves the lines of a log. */
export type Form = (lines: readonly string[]) => string;

const two = (count: number): string => String(count % 60).padStart(2, "0");
const iso = (i: number): string => `2026-12-27T08:${two(Math.floor(i / 600))}:${two(Math.floor(i / 10))}.${i % 10}47Z`;
const millis = (i: number): number => Date.parse(iso(i));
const id = (i: number): string => (Math.imul(i + 1, 0x9e3779b1) >>> 0).toString(16).padStart(8, "a").repeat(3);
const cell = (text: string): string => `"${text.replaceAll('"', '""')}"`;
const cellIfNeeded = (text: string): string => (/[",\n]/.test(text) ? cell(text) : text);
const each =
  (row: (line: string, i: number) => string, header = ""): Form =>
  (lines) =>
    header + lines.map((line, i) => `${row(line, i)}\n`).join("");
const prefixed = (prefix: (i: number) => string): Form => each((line, i) => prefix(i) + line);
const jsonLines = (record: (line: string, i: number) => unknown): Form =>
  each((line, i) => JSON.stringify(record(line, i)));
const docker = (line: string, i: number): object => ({ log: `${line}\n`, stream: "stdout", time: iso(i) });

/** Prefixes of each line. */
export const PREFIXES: Readonly<Record<string, Form>> = {
  "journalctl -o short-iso": prefixed((i) => `${iso(i).slice(0, 19)}+0000 node1 java[812]: `),
  "journalctl -o short-precise": prefixed((i) => `Dec 27 ${iso(i).slice(11, 23)}912 node1 java[812]: `),
  "journalctl -o short-monotonic": prefixed((i) => `[${(998 + i / 7).toFixed(6).padStart(12)}] node1 java[812]: `),
  rsyslog: each((line, i) => `${iso(i).slice(0, -1)}+01:00 node1 orders[7]: ${line.replaceAll("\t", "#011")}`),
  stern: prefixed(() => "orders-7d9f-x2 app "),
  "kubectl --prefix --timestamps": prefixed((i) => `[pod/orders-7d9f-x2/app] ${iso(i)} `),
  CRI: prefixed((i) => `${iso(i)} std${i % 3 ? "out" : "err"} F `),
  Compose: prefixed(() => "\u001b[36mbroker  | \u001b[0m"),
  Swarm: prefixed(() => "shop_orders.1.k2x8v0q1m3zd@node-1    | "),
  "aws logs tail": prefixed((i) => `${iso(i).slice(0, -1)}000+00:00 ecs/orders/${id(0)} `),
  "GitHub Actions": prefixed((i) => `build\tRun tests\t${iso(i)} `),
  Jenkins: prefixed((i) => `[${iso(i)}] `),
  "Jenkins' console": prefixed((i) => `${iso(i).slice(11, 19)}  `),
  "grep -n": each((line, i) => `${i + 1}${line.includes("E") ? ":" : "-"}${line}`),
  "grep -Hn --color": prefixed(
    (i) => `\u001b[35m\u001b[Kapp.log\u001b[m\u001b[K:\u001b[32m\u001b[K${i + 1001}\u001b[m\u001b[K:`,
  ),
  "cat -n": prefixed((i) => `${String(i + 1).padStart(6)}\t`),
  "Cloud Foundry": prefixed((i) => `   ${iso(i).slice(0, -2)}+0000 [APP/PROC/WEB/0] OUT `),
  "an ID for each line": prefixed((i) => `${id(i)} | `),
  "a name in Chinese": prefixed(() => "[订单服务] "),
  "a mail": prefixed(() => "> > "),
};

/** Records that have one line each. */
export const RECORDS: Readonly<Record<string, Form>> = {
  "Docker's JSON": jsonLines(docker),
  "journalctl -o json": jsonLines((line, i) => ({
    __CURSOR: `s=${id(i)};i=${i}`,
    __REALTIME_TIMESTAMP: `${millis(i)}000`,
    _CMDLINE: "/usr/bin/java -jar /opt/orders/orders.jar",
    _HOSTNAME: "node1",
    MESSAGE: line,
  })),
  "records with an unusual field": jsonLines((line, i) => ({ zeit: iso(i), tags: ["team a"], zeile: line })),
  "Docker's JSON after a prefix": each((line, i) => `orders app ${JSON.stringify(docker(line, i))}`),
  "Docker's JSON in JSON": jsonLines((line, i) => ({ at: millis(i), message: JSON.stringify(docker(line, i)) })),
  "a prefix in JSON": jsonLines((line, i) => ({ message: `${iso(i)} stdout F ${line}`, host: "node1" })),
  logfmt: each((line, i) => `ts=${iso(i)} pod=orders-1 line=${JSON.stringify(line)}`),
  "CSV with a header": each((line, i) => `${iso(i)},${cell(line)},orders`, "time,message,service\n"),
  "CSV with few quotes": each((line, i) => `${millis(i)},${cellIfNeeded(line)}`, "timestamp,message\r\n"),
  "CSV with line breaks": each((line, i) => `${cell(iso(i))};${cell(`${line}\n`)};"node1"`),
};

const DOCUMENTS: Readonly<Record<string, (lines: readonly string[]) => unknown>> = {
  "an array of records": (lines) => lines.map((message, i) => ({ time: iso(i), message })),
  "an array of strings": (lines) => lines,
  "CloudWatch's events": (lines) => ({
    events: lines.map((message, i) => ({ timestamp: millis(i), message, ingestionTime: millis(i) + 9 })),
    nextForwardToken: "f/3961",
  }),
  "CloudWatch's Insights": (lines) => ({
    results: lines.map((value, i) => [
      { field: "@timestamp", value: iso(i).replace("T", " ") },
      { field: "@message", value },
      { field: "@ptr", value: btoa(id(i).repeat(2).slice(1)) },
    ]),
  }),
  "Elasticsearch's hits": (lines) => ({
    took: 3,
    hits: {
      total: { value: lines.length },
      hits: lines.map((message, i) => ({
        _id: id(i),
        _source: { "@timestamp": iso(i), message, tags: ["beats"], event: { original: message } },
        sort: [millis(i)],
      })),
    },
  }),
  "Loki's streams": (lines) => ({
    data: { result: [{ stream: { app: "orders" }, values: lines.map((line, i) => [`${millis(i)}000000`, line]) }] },
  }),
};

/** JSON documents, on one line and indented. */
export const JSON_DOCUMENTS: Readonly<Record<string, Form>> = Object.fromEntries(
  Object.entries(DOCUMENTS).flatMap(([name, document]): [string, Form][] => [
    [`${name} on one line`, (lines) => JSON.stringify(document(lines))],
    [`${name}, indented`, (lines) => JSON.stringify(document(lines), null, 2)],
  ]),
);

/** Changes to the characters of a log. */
export const DECORATIONS: Readonly<Record<string, Form>> = {
  "no-break spaces": each((line) => line.replaceAll(" ", "\u00a0")),
  colours: each((line) => `\u001b[0;31m${line.replace(/WARN|ERROR/, "\u001b[1m$&\u001b[22m")}\u001b[m`),
  "runs of NUL": (lines) => `${"\0".repeat(300)}${lines.join(`\n${"\0".repeat(40)}`)}`,
};

/** Gives the lines of several recordings the times that the forms have for them, so that they are one log. */
export function inOneRun(lines: readonly string[]): string[] {
  return lines.map((line, i) =>
    line
      .replace(/\d{4}([-/])\d\d.\d\d([ T])\d\d:\d\d:\d\d(?:[.,]\d{3})?/, (_, dash, space) =>
        iso(i).slice(0, 23).replaceAll("-", dash).replace("T", space),
      )
      .replace(/(?<=^%\d\|)[\d.]{14}/, (millis(i) / 1000).toFixed(3)),
  );
}
