/** Whether bytes start with the type and the major version of a TLS record. @source RFC 8446, 5.1 */
export function startsLikeTls([type = 0, major]: Uint8Array): boolean {
  return type >= 20 && type <= 23 && major === 3;
}
