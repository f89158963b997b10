/** Writes JSON in which bytes are `{"base64": "…"}`. */
export function jsonWithBytes(value: unknown): string {
  // The replacer gets a Buffer only after its own toJSON.
  return JSON.stringify(value, function (this: Record<string, unknown>, key, converted) {
    const own = this[key];
    return own instanceof Uint8Array ? { base64: own.toBase64() } : converted;
  });
}
