import { listed } from "../../../../src/core/text/index.ts";

/** The part of a capture that the reader has chosen. It filters all tabs. */
export interface Scope {
  clientId?: string | undefined;
  topic?: string | undefined;
  /** Only with a topic. */
  partition?: number | undefined;
  group?: string | undefined;
  /** The addresses of both sides. */
  connection?: { client: string; broker: string } | undefined;
  /** Leaves out the connections on which brokers copy records. */
  hidesReplication?: boolean | undefined;
}

/** Whether two scopes choose the same. */
export function isSameScope(a: Scope, b: Scope): boolean {
  const textOf = ({ clientId, topic, partition, group, connection }: Scope): string =>
    JSON.stringify([clientId, topic, partition, group, connection]);
  return textOf(a) === textOf(b);
}

/** Says which part of the capture a search has left out. It's empty if nothing was left out. */
export function remarksOnScope(scope: Scope): string[] {
  const names = partsOf(scope).map(({ kind, name }) => `${kind} "${name}"`);
  const remarks = names.length > 0 ? [`The search is limited to ${listed(names)}.`] : [];
  return scope.hidesReplication ? [...remarks, "Replication is hidden."] : remarks;
}

/** Names each part of a scope, with the scope that is left without it. */
export function partsOf(scope: Scope): { kind: string; name: string; without: Scope }[] {
  const { clientId, topic, partition, group, connection } = scope;
  const parts = [
    { kind: "client", name: clientId, without: { ...scope, clientId: undefined } },
    {
      kind: partition === undefined ? "topic" : "partition",
      name: partition === undefined ? topic : `${topic}-${partition}`,
      without: { ...scope, topic: undefined, partition: undefined },
    },
    { kind: "group", name: group, without: { ...scope, group: undefined } },
    { kind: "connection", name: connection?.client, without: { ...scope, connection: undefined } },
  ];
  return parts.flatMap(({ name, ...rest }) => (name === undefined ? [] : { name, ...rest }));
}
