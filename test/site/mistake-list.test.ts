// A worker finds the mistakes in a message, and the user can edit it meanwhile.
import { expect, test, vi } from "vitest";
import { recognize } from "../../site/src/workbench/recognition.ts";
import { writeProduceResponse } from "./wrong-messages.ts";

const { ask } = vi.hoisted(() => ({ ask: vi.fn() }));
vi.mock("../../site/src/workbench/recognizer.ts", () => ({
  Recognizer: class {
    ask = ask;
  },
}));
vi.mock("../../site/src/workbench/dom.ts", () => ({ make: () => ({ append: vi.fn() }) }));
vi.mock("../../site/src/workbench/mistakes/fault-list.ts", () => ({ createFaultList: () => "the faults" }));

// A plain import would bring in the whole editor's types, which need a build.
const { createMistakeList } = await vi.importActual<{ createMistakeList(editor: object): { append(): void } }>(
  "../../site/src/workbench/mistakes/mistake-list.ts",
);

test.each([
  ["shows the mistakes", false, 1],
  ["drops the mistakes of bytes that were edited since", true, 0],
])("the list %s", (_, isEdited, callCount) => {
  const recognized = recognize(writeProduceResponse(2), { name: "Produce", version: 8, direction: "response" });
  const { subject, bytes } = recognized.opinions[0]!.message!;
  const editor = { doc: { subject, bytes }, hasFault: true, diagnose: vi.fn() };
  const box = createMistakeList(editor);
  if (isEdited) editor.doc = { subject, bytes: bytes.slice(1) };
  ask.mock.lastCall![2]({ recognized });
  expect(editor.diagnose).toHaveBeenCalledTimes(callCount);
  expect(box.append).toHaveBeenCalledTimes(callCount);
});
