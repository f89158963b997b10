import type { ClientSetting } from "./client-setting.ts";
import { CONNECTION_SETTINGS, type ConnectionSettingName } from "./connection-settings.ts";
import { CONSUMER_SETTINGS, type ConsumerSettingName } from "./consumer-settings.ts";
import { PRODUCER_SETTINGS, type ProducerSettingName } from "./producer-settings.ts";

/** Java's name for a client setting. It stands for that setting in all libraries. */
export type ClientSettingName = ConnectionSettingName | ProducerSettingName | ConsumerSettingName;

/** The settings that advice names. `test/e2e/troubleshoot/advice` gives each one to its library. */
export const CLIENT_SETTINGS: Readonly<Record<ClientSettingName, ClientSetting>> = {
  ...CONNECTION_SETTINGS,
  ...PRODUCER_SETTINGS,
  ...CONSUMER_SETTINGS,
};
