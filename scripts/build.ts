// `npm run build [-- --package | --site] [--schemas PATH | --add-schemas PATH]`: the catalogue, the package (dist/) and the site (site/dist/).
import { parseArgs } from "node:util";
import { buildPackage, buildPrograms, buildSite, bundleCatalog, packBuiltSite } from "./lib/build-steps.ts";
import { SCHEMA_OPTIONS, toSchemaVariables } from "./lib/schema-options.ts";

const { values } = parseArgs({
  options: {
    package: { type: "boolean" },
    site: { type: "boolean" },
    ...SCHEMA_OPTIONS,
  },
});
const schemas = toSchemaVariables(values);

process.exitCode = (await bundleCatalog()) && (await build()) ? 0 : 1;

async function build(): Promise<boolean> {
  if (values.package) return buildPackage();
  if (values.site) return buildSite(schemas, buildPrograms());
  return (await buildSite(schemas, buildPackage())) && packBuiltSite();
}
