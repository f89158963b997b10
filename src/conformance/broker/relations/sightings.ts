/** A run on Kafka stays far below this limit. After it, no check passes. */
const MAX_SIGHTINGS = 100_000;

/** A value, and where the run saw it. */
interface ValueSighting {
  /** Bytes and lists can be large, so it only has their text. */
  value: string | number | bigint | boolean | undefined;
  text: string;
  /** The message, the byte and the field. */
  place: string;
}

/** Something that has a value, such as the port of node 1. */
export interface ValueSubject {
  /** Names it in the reason of a failure. */
  label: string;
  /** Returns each of its values once, the oldest first. */
  list(): ValueSighting[];
  has(text: string): boolean;
  add(sighting: ValueSighting): void;
  forget(): void;
}

/** For each subject, its sightings by their text. */
type SightingsByKey = Map<string, Map<string, ValueSighting>>;

/** Finds a subject by what identifies it. */
type Subjects<Key extends unknown[]> = (...key: Key) => ValueSubject;

const FIELD_LABELS: Readonly<Record<string, string>> = {
  instanceId: "instance ID",
  clientId: "client ID",
  headers: "list of headers",
  timestampType: "timestamp type",
  producerId: "producer ID",
  producerEpoch: "producer epoch",
};

/** The values that a run has seen. A partition is given by a name such as `orders-0`. */
export class ValueSightings {
  /** The sightings of `nextOffset` and `record`. Each key begins with a partition. */
  readonly #logs = { nextOffsets: new Map() as SightingsByKey, records: new Map() as SightingsByKey };
  readonly brokerId: ValueSubject = this.#map<[]>(() => "a broker's ID")();
  readonly brokerCount: ValueSubject = this.#map<[]>(() => "the number of brokers")();
  readonly clusterId: ValueSubject = this.#map<[]>(() => "the cluster's ID")();
  readonly controllerState: ValueSubject = this.#map<[]>(() => "the state of the controller")();
  readonly node: Subjects<[nodeId: number, field: string]> = this.#map(([id, field]) => `the ${field} of node ${id}`);
  readonly nodeAtListener: Subjects<[address: string, nodeId: number, field: string]> = this.#map(
    ([, id, field]) => `the ${field} of node ${id}`,
  );
  readonly topicId: Subjects<[topic: string]> = this.#map(([topic]) => `the ID of topic ${topic}`);
  readonly topicName: Subjects<[topicId: string]> = this.#map(([id]) => `the name of topic ${id}`);
  readonly replicaCount: Subjects<[topic: string]> = this.#map(([topic]) => `the number of replicas of ${topic}`);
  readonly settingName: Subjects<[topic: string]> = this.#map(([topic]) => `a setting of ${topic}`);
  readonly setting: Subjects<[topic: string, setting: string, field: string]> = this.#map(
    ([topic, setting, field]) => `the ${field} of ${setting} of ${topic}`,
  );
  readonly leader: Subjects<[partition: string]> = this.#map(([name]) => `the leader of ${name}`);
  readonly leaderEpoch: Subjects<[partition: string]> = this.#map(([name]) => `the leader epoch of ${name}`);
  readonly nextOffset: Subjects<[partition: string]> = this.#map(
    ([name]) => `the next offset of ${name}`,
    this.#logs.nextOffsets,
  );
  readonly writer: Subjects<[partition: string]> = this.#map(([name]) => `a producer of ${name}`);
  readonly record: Subjects<[partition: string, offset: bigint, field: string]> = this.#map(
    ([name, offset, field]) => `the ${FIELD_LABELS[field] ?? field} at offset ${offset} of ${name}`,
    this.#logs.records,
  );
  readonly producerId: Subjects<[transactionalId: string]> = this.#map(([id]) => `the producer ID of ${id}`);
  readonly usedProducerId: Subjects<[producerId: bigint]> = this.#map(([id]) => `the ID of the earlier producer ${id}`);
  readonly producerEpoch: Subjects<[producerId: bigint]> = this.#map(([id]) => `the epoch of producer ${id}`);
  readonly memberId: Subjects<[groupId: string]> = this.#map(([groupId]) => `a member of ${groupId}`);
  readonly member: Subjects<[groupId: string, memberId: string, field: string]> = this.#map(
    ([groupId, memberId, field]) => `the ${FIELD_LABELS[field] ?? field} of member ${memberId} of ${groupId}`,
  );
  readonly row: Subjects<[address: string, api: string, row: string]> = this.#map(
    ([address, api, row]) => `${api}'s ${row} from ${address}`,
  );
  readonly reassignedTopics: Set<string> = new Set();
  readonly reconfiguredTopics: Set<string> = new Set();
  /** What the run gave up comparing, each with the reason. */
  readonly uncompared: Map<string, string> = new Map();
  /** Whether members get their IDs as they join. Then a leader may list one whose response the run hasn't read. */
  hasDirectJoins = false;
  #count = 0;

  /** Whether a value had to be dropped. */
  get isFull(): boolean {
    return this.#count > MAX_SIGHTINGS;
  }

  /** Forgets what was written to a deleted topic, because a new one may get its name. */
  forgetLogs(topic: string): void {
    for (const byKey of Object.values(this.#logs))
      for (const key of byKey.keys()) {
        const [partition] = key.split("\n");
        if (partition!.replace(/-\d+$/, "") === topic) byKey.delete(key);
      }
  }

  /** Makes the map for one kind of subject. */
  #map<Key extends unknown[]>(describe: (key: Key) => string, byKey: SightingsByKey = new Map()): Subjects<Key> {
    return (...parts) => {
      const key = parts.map(String).join("\n");
      return {
        label: describe(parts),
        list: () => (this.isFull ? [] : [...(byKey.get(key)?.values() ?? [])]),
        has: (text) => byKey.get(key)?.has(text) ?? false,
        add: (sighting) => {
          if (++this.#count > MAX_SIGHTINGS) return;
          byKey.getOrInsert(key, new Map()).set(sighting.text, sighting);
        },
        forget: () => void byKey.delete(key),
      };
    };
  }
}
