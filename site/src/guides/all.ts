import { guideList } from "../lib/guides.ts";
import type { Guide } from "./guide.ts";
import { authentication } from "./texts/authentication.ts";
import { buildABroker } from "./texts/build-a-broker.ts";
import { consumerGroups } from "./texts/consumer-groups.ts";
import { election } from "./texts/election.ts";
import { errorsAndRetries } from "./texts/errors-and-retries.ts";
import { filesOnDisk } from "./texts/files-on-disk.ts";
import { firstConversation } from "./texts/first-conversation.ts";
import { messages } from "./texts/messages.ts";
import { readRecords } from "./texts/read-records.ts";
import { recordBatchesGuide } from "./texts/record-batches.ts";
import { shareGroups } from "./texts/share-groups.ts";
import { transactions } from "./texts/transactions.ts";

const written: readonly Guide[] = [
  authentication,
  buildABroker,
  consumerGroups,
  election,
  errorsAndRetries,
  filesOnDisk,
  firstConversation,
  messages,
  readRecords,
  recordBatchesGuide,
  shareGroups,
  transactions,
];

/** All guides, in the order in which a learner reads them. */
export const guides: readonly Guide[] = guideList.map(({ slug }) => written.find((guide) => guide.slug === slug)!);
