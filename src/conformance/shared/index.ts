/** What the checks of brokers, clients and codecs share. @module */

export { AdapterError, AdapterProcess } from "./adapter-process.ts";
