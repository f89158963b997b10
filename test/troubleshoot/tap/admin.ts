// An admin client. It asks KWIRE_BOOTSTRAP for the cluster's metadata, and neither writes nor reads a record.
import { requests } from "../../../src/core/messages/index.ts";
import { ask } from "./sockets.ts";

await ask(process.env.KWIRE_BOOTSTRAP!, requests.Metadata(12), { topics: [] });
