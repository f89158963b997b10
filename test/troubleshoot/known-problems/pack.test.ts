import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { type ClientFiles, packLibraries } from "../../../scripts/catalog/pack-clients.ts";
import { listKnownLibraries } from "../../../src/troubleshoot/known-problems/index.ts";

const FOLDER = new URL("../../../catalog/clients/", import.meta.url);
const LOSS_IDS = listKnownLibraries().flatMap(({ problems }) =>
  problems.filter(({ harm }) => harm === "lost").map(({ id }) => id),
);

function read<Content>(path: string): Content {
  return JSON.parse(readFileSync(new URL(path, FOLDER), "utf8"));
}

function readFolder<Content>(folder: string): Record<string, Content> {
  const names = readdirSync(new URL(folder, FOLDER));
  return Object.fromEntries(names.map((name) => [name.replace(".json", ""), read<Content>(folder + name)]));
}

test.each(LOSS_IDS)("the catalog refuses %s without its fault", (id) => {
  const files: ClientFiles = {
    libraries: read("libraries.json"),
    results: read("results.json"),
    confirmations: read("confirmations.json"),
    reports: readFolder("reports/"),
    trials: readFolder("trials/"),
    defaults: readFolder("defaults/"),
    defaultRuns: read("default-trials.json"),
  };
  delete files.reports[id]!.fault;
  expect(() => packLibraries(files)).toThrow(`reports/${id}.json: expected "fault", got none.`);
});
