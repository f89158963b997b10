import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { locatePaste } from "../../inspect/recognize/paste-forms.ts";
import { open, useSite } from "./open-site.ts";
import { type } from "./workbench-page.ts";

useSite();

const read = (file: string) => readFileSync(locatePaste(file), "utf8");

async function paste(text: string, width = 1440) {
  const page = await open("workbench/", { viewport: { width, height: 800 } });
  await page.fill("#ask", text);
  await page.click("#ask-form .main");
  await page.waitForSelector("#verdict h1");
  return page;
}

test.each([390, 1440])("at %i px, a log opens its broken message, and none gets a check mark", async (width) => {
  const page = await paste(read("conversation.txt"), width);
  expect(await page.textContent("#verdict h1")).toContain("Heartbeat response v4: 1 likely mistake");
  expect(await page.locator(".readings .faulty b").allTextContents()).toEqual(["Heartbeat response v4"]);
  await page.locator(".readings label").first().click();
  await page.getByText("Another message in this input has a fault.").waitFor();
  expect(await page.locator("#verdict i.fits").count()).toBe(0);
});

test("a valid log gets a check mark, and the next steps", async () => {
  const page = await paste(read("conversation.txt").split("\n").slice(0, 6).join("\n"));
  await page.waitForSelector("#verdict i.fits");
  await page.getByRole("link", { name: "a recorded exchange" }).click();
  await page.waitForURL("**/ApiVersions/v0-recorded/#request");
});

test("a request in a removed version says so, and gets no check mark", async () => {
  const page = await paste(readFileSync("test/cli/data/offset-commit-v1.hex", "utf8"));
  await page.getByText("Valid bytes, but Kafka 4.0 removed OffsetCommit v1.").waitFor();
  expect(await page.locator("#verdict i.fits").count()).toBe(0);
});

test("it still says so after an edit", async () => {
  const page = await paste(readFileSync("test/cli/data/offset-commit-v1.hex", "utf8"));
  await type(page, "GroupId", "refunds");
  await page.getByText("Valid bytes, but Kafka 4.0 removed OffsetCommit v1.").waitFor();
  expect(await page.locator("#verdict i.fits").count()).toBe(0);
});

test("the workbench says which framing it assumed, and lets you choose another", async () => {
  const page = await paste(read("no-size.hex"));
  await page.getByText("kwire assumed a frame without its size.").waitFor();
  await page.locator("#expected select").last().selectOption("frame");
  await page.locator(".fault-list").getByText("The size is wrong").waitFor();
  expect(await page.getByText("kwire assumed").count()).toBe(0);
});

test("a broken assignment is corrected, and is found again after Undo", async () => {
  const page = await paste(read("assignment.hex"));
  await page.getByRole("button", { name: "Apply fix" }).click();
  await page.waitForSelector("#verdict i.fits");
  await page.locator("#verdict").getByRole("button", { name: "Undo" }).click();
  await page.locator(".fault-list").getByText("lacks UserData").waitFor();
});

test("a capture's list names the mistakes of a message", async () => {
  const page = await open("workbench/");
  await page.setInputFiles("#file", fileURLToPath(new URL("../../cli/data/wrong.pcap", import.meta.url)));
  await page.getByRole("tab", { name: "Exchanges" }).click();
  await page.locator(".named-mistakes").getByText("The header has a tag buffer").waitFor();
});
