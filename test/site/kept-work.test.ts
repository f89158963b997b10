import { afterEach, expect, test, vi } from "vitest";
import { keepWork } from "../../site/src/scripts/kept-work.ts";

afterEach(() => vi.unstubAllGlobals());

test("a key log that you paste into any page is stored without its secrets", () => {
  const page = new EventTarget();
  const setItem = vi.fn();
  vi.stubGlobal("location", { pathname: "/troubleshoot/" });
  vi.stubGlobal("addEventListener", page.addEventListener.bind(page));
  vi.stubGlobal("sessionStorage", { setItem, removeItem() {}, getItem: () => null });
  const line = `CLIENT_TRAFFIC_SECRET_0 ${"ab".repeat(32)} ${"cd".repeat(48)}`;
  keepWork("text", () => ({ text: `${line}\nSSL handshake failed` }));
  page.dispatchEvent(new Event("pagehide"));
  expect(JSON.parse(setItem.mock.calls[0]![1])).toEqual({
    text: "CLIENT_TRAFFIC_SECRET_0 [not stored]\nSSL handshake failed",
  });
});
