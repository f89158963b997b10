// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are the placeholders of the files
import { afterEach, expect, test, vi } from "vitest";
import { createExpander, type PlaceholderSyntax } from "../../../src/live/client/config/application/placeholders.ts";

const KEYS = { "kwire.my-user": "alice", KWIRE_EMPTY: "", KWIRE_SET: "set", KWIRE_LOOP: "${KWIRE_LOOP}" };
const NO_VALUE = "has no value. Set it in the environment";

afterEach(() => vi.unstubAllEnvs());

/** Returns the expanded value, or the reason why it can't be expanded. */
function expand(syntax: PlaceholderSyntax, text: string, keys: Record<string, string> = KEYS): string {
  const all = Object.entries(keys).map(([key, value]) => ({ key, value, line: 1 }));
  const { value, failures = [] } = createExpander(all, syntax)({ key: "own", value: text, line: 7, path: "f" });
  return failures[0]?.reason ?? value;
}

test.each<[PlaceholderSyntax, string, string]>([
  ["spring", "a ${kwire.myuser} {b} $KWIRE_SET $$ }", "a alice {b} $KWIRE_SET $$ }"],
  ["spring", "${kwire.myUser}", `the placeholder \${kwire.myUser} ${NO_VALUE}`],
  ["spring", "${KWIRE_EMPTY:a}", ""],
  ["spring", "${KWIRE_NONE:-a}", "-a"],
  ["spring", "${KWIRE_NONE:{a}${KWIRE_SET}}", "{a}set"],
  ["spring", "${sm://a}", `the placeholder \${sm} ${NO_VALUE}`],
  ["spring", "${a b}", `a placeholder ${NO_VALUE}`],
  ["spring", "${KWIRE_LOOP}", `the placeholder \${KWIRE_LOOP} ${NO_VALUE}`],
  ["unknown", "${KWIRE_NONE:a}", "a"],
  ["unknown", "${KWIRE_NONE:-a}", `the placeholder \${KWIRE_NONE} ${NO_VALUE}`],
  ["unknown", "${file:a}", `the placeholder \${file} ${NO_VALUE}`],
  ["shell", "${KWIRE_EMPTY:-a} ${KWIRE_EMPTY-b} ${KWIRE_NONE-c}", "a  c"],
  ["shell", "${KWIRE_EMPTY:+a} ${KWIRE_EMPTY+b} ${KWIRE_SET:+c}", " b c"],
  ["shell", "${KWIRE_NONE:?a}", `the placeholder \${KWIRE_NONE} ${NO_VALUE}`],
  ["compose", "a$KWIRE_SET-$$b ${KWIRE_NONE:-$KWIRE_SET}", "aset-$b set"],
  ["compose", "${kwire_set}", `the placeholder \${kwire_set} ${NO_VALUE}`],
  ["compose", "${KWIRE_SET:a}", "the placeholder ${KWIRE_SET} needs :- before its default"],
])("with the syntax of %s, %s gives %j", (syntax, text, expected) => {
  expect(expand(syntax, text)).toBe(expected);
});

test.each([
  ["a {{ .Values.b }}", "a {{}}"],
  ["{{b}}", "{b}"],
  ["@a.b@", "x@a.b@"],
  ["@a.b@", "@a.b@x"],
  ["{cipher}ab", "x{cipher}ab"],
  ["ENC(ab)", "xENC(ab)"],
  ["ENC(ab)", "ENC(ab)x"],
])("%s is for another tool, and %s is a value", (foreign, plain) => {
  const reason = "expected a plain value, got a template or an encrypted one";
  expect([expand("spring", foreign), expand("spring", plain)]).toEqual([reason, plain]);
});

test.each(["KWIRE_MYUSER", "KWIRE_MY_USER", "kwire.my-user"])(
  "the variable %s wins over the file, and stays as it is",
  (name) => {
    vi.stubEnv(name, "${bob}");
    expect(expand("spring", "${kwire.my-user}")).toBe("${bob}");
  },
);

test("placeholders nest up to a limit", () => {
  const chainOf = (length: number) =>
    Object.fromEntries(
      Array.from({ length }, (_, index) => [`k${index}`, index + 1 < length ? `\${k${index + 1}}` : "end"]),
    );
  expect([14, 15].map((length) => expand("spring", "${k0}", chainOf(length)))).toEqual([
    "end",
    `the placeholder \${k14} ${NO_VALUE}`,
  ]);
});

test("a file has at most 10,000 settings and placeholders", () => {
  expect(expand("compose", "$A".repeat(9999), { A: "" })).toBe("");
  expect(() => expand("compose", "$A".repeat(10_000), { A: "" })).toThrow(
    expect.objectContaining({
      code: "file",
      location: "f, line 7",
      reason: expect.stringContaining("at most 10000 settings"),
    }),
  );
});
