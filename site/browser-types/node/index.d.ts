// tsconfig.browser.json takes this file for Node's types, because a package's declarations would load the real ones.

/** Code for browsers may ask for one of Node's modules. The other type checks know those modules. */
// biome-ignore lint/suspicious/noExplicitAny: see above
declare var process: { getBuiltinModule(name: string): any };

declare module "*.css?url" {
  const url: string;
  export default url;
}
