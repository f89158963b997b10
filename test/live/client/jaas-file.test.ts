import { expect, test } from "vitest";
import { checkJaasFile, findClientEntry, hasSemicolon } from "../../../src/live/client/config/jaas.ts";

const check = (text: string | Uint8Array) => () => checkJaasFile(Buffer.from(text), "f");
const CLIENT = 'KafkaClient { M required a="b"; };';
const BOM = "UTF-8 without a byte order mark (BOM)";

test.each([
  [`${CLIENT}\n${CLIENT}`, 2, "the name of a new entry"],
  ["1 { };", 1, "the name of a new entry"],
  ["A\nM", 2, '"{"'],
  ["A { ;", 1, 'a login module or "}"'],
  ["A { M needed; };", 1, "required, requisite, sufficient or optional"],
  ["A { M 'required'; };", 1, "required, requisite, sufficient or optional"],
  ["A { M required\n};", 2, "an option or a semicolon"],
  ["A { M required a; };", 1, '"="'],
  ["A { M required a='b'; };", 1, "a value in double quotes"],
  ["A { M required a=1; };", 1, "a value in double quotes"],
  ["A {\nM required; }\n\n", 2, '";"'],
  ["A {", 1, 'a login module or "}"'],
  [`\ufeff${CLIENT}`, 1, BOM],
  [`\ufeff\n${CLIENT}`, 1, BOM],
  [Buffer.from(`\ufeff${CLIENT}`, "utf16le"), 1, BOM],
])("Java refuses the JAAS file %j in line %i", (text, line, expected) => {
  const reason = `Java refuses this JAAS file: expected ${expected}`;
  expect(check(text)).toThrow(
    expect.objectContaining({ code: "file", location: `f, line ${line}`, reason, hint: undefined }),
  );
});

test("a # is no comment", () => {
  expect(check(`# mine\n${CLIENT}`)).toThrow(expect.objectContaining({ hint: "Start a comment with //, not with #." }));
});

test.each([`\ufeffOther { };\n${CLIENT}`, `// \ufeff\n/* a */ "A" { M OPTIONAL; N sufficient a=b*c; };`])(
  "Java accepts %j",
  (text) => {
    expect(check(text)).not.toThrow();
  },
);

test.each([
  [`Other { N required; };\n\n${CLIENT}`, 'M required a = "b" ;', 3],
  ["KafkaClient { M required a=b*c; };", 'M required a = "b*c" ;', 1],
  ['KafkaClient { M required a="b\n; };', 'M required a = "b" ;', 1],
  [`Other { N required a=KafkaClient; };\n${CLIENT}`, 'M required a = "b" ;', 2],
  [CLIENT.padEnd(1 << 16), 'M required a = "b" ;', 1],
])("the client's entry is found: %#", (text, value, line) => {
  expect(findClientEntry(text, "f")).toEqual({ value, line });
});

test.each(["Other { };", "; KafkaClient {", "KafkaClient { }", CLIENT.padEnd(1 + (1 << 16))])(
  "there is no whole entry: %#",
  (text) => {
    const reason = "expected an entry KafkaClient { … }; in at most 64 KiB";
    expect(() => findClientEntry(text, "f")).toThrow(expect.objectContaining({ code: "file", location: "f", reason }));
  },
);

test("a semicolon in quotes or in a comment ends no entry", () => {
  expect(['M required a="b";', 'M required a=";"', "M required // ;", ""].map(hasSemicolon)).toEqual([
    true,
    false,
    false,
    false,
  ]);
});
