import type { SideIndex } from "../capture/index.ts";
import { Unreadable } from "./unreadable.ts";

/** close_notify and user_canceled. */
const NORMAL = [0, 90];

/** @source RFC 8446, 6 */
const NAMES: Readonly<Record<number, string>> = {
  10: "unexpected_message",
  20: "bad_record_mac",
  40: "handshake_failure",
  42: "bad_certificate",
  43: "unsupported_certificate",
  44: "certificate_revoked",
  45: "certificate_expired",
  46: "certificate_unknown",
  47: "illegal_parameter",
  48: "unknown_ca",
  49: "access_denied",
  50: "decode_error",
  51: "decrypt_error",
  70: "protocol_version",
  71: "insufficient_security",
  80: "internal_error",
  112: "unrecognized_name",
  116: "certificate_required",
};

/** Whether the content of an alert record only ends the connection. */
export function isNormalAlert(content: Uint8Array): boolean {
  return NORMAL.includes(content[1]!);
}

/** A side has given up the connection. */
export class Alert extends Unreadable {
  readonly by: SideIndex;
  /** The name, or the number of an unknown alert. */
  readonly alert: string;

  constructor(by: SideIndex, content: Uint8Array) {
    const alert = NAMES[content[1]!] ?? String(content[1]);
    super(`the ${by === 0 ? "client" : "broker"} sent the alert ${alert}`);
    this.by = by;
    this.alert = alert;
  }
}
