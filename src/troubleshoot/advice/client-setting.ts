import type { Library } from "./libraries.ts";
import type { ServerSettingName } from "./server-settings.ts";
import type { BrokerSideProtocol, Setting } from "./setting.ts";

/** One setting in all libraries. */
export interface ClientSetting {
  /** A library that is missing has no such setting. */
  libraries: Partial<Record<Library, Setting>>;
  /** With these group protocols, the client's setting doesn't apply, and this one of the broker does. */
  onBroker?: Partial<Record<BrokerSideProtocol, ServerSettingName>>;
}
