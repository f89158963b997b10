/** Keys of the APIs with special rules, by name. */
export const API_KEYS = { Produce: 0, Fetch: 1, ControlledShutdown: 7, SaslHandshake: 17, ApiVersions: 18 } as const;
