// The client ID marks the requests of `kwire diagnose`: in a recording, in a copy of it, and in a broker's request log.
const PROBE = "kwire-diagnose";
const AT_BROKER = `${PROBE}-broker-`;
/** The application's client ID can follow after a comma. */
const WITH_OTHER_ID = `${PROBE},`;

/** Returns the client ID for the address that a broker advertises, or else for a bootstrap address. */
export function probeClientId(nodeId?: number): string {
  return nodeId === undefined ? PROBE : AT_BROKER + nodeId;
}

/** Whether `kwire diagnose` sent a request. */
export function isProbe({ clientId }: { clientId: string | null }): boolean {
  return (
    clientId !== null && (clientId === PROBE || clientId.startsWith(AT_BROKER) || clientId.startsWith(WITH_OTHER_ID))
  );
}

/** Returns the broker that a request of the probe was meant for. Undefined for a bootstrap address. */
export function nodeIdOf({ clientId }: { clientId: string | null }): number | undefined {
  return clientId?.startsWith(AT_BROKER) ? Number.parseInt(clientId.slice(AT_BROKER.length), 10) : undefined;
}
