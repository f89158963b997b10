// Records the capture of a guide from real Kafka nodes on 127.0.0.1. Needs Java 25, Maven, and dumpcap with the right
// to capture. Afterwards, run `npm test -- test/site/guides`, and compare the guide's numbers with the new capture.
// Run: npm run script -- record/guide election|share-groups
import { recordElection } from "./guides/election.ts";
import { recordShareGroup } from "./guides/share-groups.ts";

const [slug = "nothing"] = process.argv.slice(2);
if (slug === "election") await recordElection();
else if (slug === "share-groups") await recordShareGroup();
else throw new Error(`expected election or share-groups, got ${slug}`);
