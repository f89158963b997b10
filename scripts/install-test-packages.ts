// Installs the packages that several of CI's tests share, or that take long to download. Otherwise, the tests do that.

import { fetchApicurio } from "../test/e2e/clients/python/payloads/apicurio.ts";
import { installLibraries as installSerializers } from "../test/e2e/clients/python/payloads/python.ts";
import { installEngines } from "../test/e2e/tools/analytics/engines.ts";
import { install as installAdviceClients } from "../test/e2e/troubleshoot/advice/libraries.ts";
import { installLibraries as installTapClients } from "../test/e2e/troubleshoot/tap/clients.ts";

await installTapClients();
await installAdviceClients();
installSerializers();
installEngines();
fetchApicurio();
