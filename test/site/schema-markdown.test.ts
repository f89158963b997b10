import { expect, test } from "vitest";
import { escapeMarkdown, fence } from "../../site/src/lib/markdown.ts";

test.each([
  ["<img src=x> </script>", "\\<img src=x> \\</script>"],
  ["[link](javascript:alert(1))", "[link\\](javascript:alert(1))"],
  ["\\<b>", "\\\\\\<b>"],
  ["# a\n# b", "\\# a # b"],
  ["`` ` <b> ``", "\\`\\` \\` \\<b> \\`\\`"],
  ["\u001b[31m\u202e", "\\u001b[31m\\u202e"],
  ["Send `<id>` in Topics[].", "Send `<id>` in Topics[]."],
])("a schema's text %j stays text in Markdown", (text, markdown) => {
  expect(escapeMarkdown(text)).toBe(markdown);
});

test("a block of code can't be ended by its text, and has no escape codes", () => {
  expect(fence("text", "a\r\n```\n\u001b[31m\n")).toBe("````text\na\n```\n\\u001b[31m\n````");
  expect(fence("", "a")).toBe("```\na\n```");
});
