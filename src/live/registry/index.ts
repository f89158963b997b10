/** Gets the schemas of keys and values from a Schema Registry. @module */

export { Registry } from "./registry.ts";
export { registryTargetsOf } from "./registry-target.ts";
