/** The key types of FindCoordinator. */
export const KEY_TYPES = { group: 0, transaction: 1 } as const;
