import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { openSource } from "../../../src/traffic/analysis/index.ts";
import { CaptureFiles, TopicNames } from "../../../src/traffic/dissect/index.ts";
import { reportOf } from "../../../src/troubleshoot/diagnosis/index.ts";
import { type ClusterDirectory, Ledger } from "../../../src/troubleshoot/ledger/index.ts";
import { isLarge, RECORDINGS, read } from "./recorded.ts";

const FILES = RECORDINGS.filter(({ file, finding }) => finding === null && !isLarge(file)).map(({ file }) => file);

test.each(FILES)("without its coordinator, %s gets no finding from the groups that a cluster names", async (file) => {
  const names = new TopicNames();
  const [whole, alone, helped] = [0, 1, 2].map(() => new Ledger(defaultCatalog(), names)) as [Ledger, Ledger, Ledger];
  const directory: Pick<ClusterDirectory, "isClusterOf" | "groupOf"> = {
    isClusterOf: () => true,
    groupOf: ({ key }) => whole.clients.all.get(key)?.group,
  };
  helped.directory = directory as ClusterDirectory;
  const traffic = new CaptureFiles([await openSource(read(file))], {
    catalog: defaultCatalog(),
    names,
    findsNames: true,
    onError: (error) => expect.unreachable(error.message),
    onEvent(event) {
      const isForGroup = "exchange" in event && event.exchange.groups.length > 0;
      for (const ledger of isForGroup ? [whole] : [whole, alone, helped]) ledger.add(event);
    },
  });
  await loadCodecs();
  for await (const _ of traffic.read());
  const verdictsOf = (ledger: Ledger): string[] =>
    reportOf(ledger).findings.map(({ severity, id }) => `${severity} ${id}`);
  const known = [...verdictsOf(whole), ...verdictsOf(alone)];
  expect(verdictsOf(helped).filter((verdict) => !known.includes(verdict))).toEqual([]);
});
