// A service whose keys, habits and bugs come from a seed. It reads topic `orders`, and writes topic `invoices`.
import { randomOf } from "../../random.ts";
import { scene } from "./scene.ts";

const ORDERS = Array.from({ length: 12 }, (_, order) => order);
/** The names of the results of an order. */
const SHAPES = {
  copy: (order: number) => [`${order}`],
  filter: (order: number) => (order % 3 > 0 ? [`${order}`] : []),
  fanOut: (order: number) => [`${order}a`, `${order}b`],
};
const KEYS = {
  distinct: (order: number) => `k${order}:`,
  shared: (order: number) => `k${order % 4}:`,
  same: () => "k:",
  none: () => "",
};

/** Plays a run with crashes and failed writes. The broker's log says whether a result is lost. */
export function serve(seed: number) {
  const random = randomOf(Math.imul(seed + 1, 0x9e3779b1));
  const pick = <const T>(...choices: T[]): T => choices[Math.floor(random() * choices.length)]!;
  const shape = pick("copy", "filter", "fanOut");
  const keys = pick("distinct", "shared", "same", "none");
  const bug = pick("none", "none", "swallows", "commits-first");
  const [hasIds, retries] = [pick(true, false), pick(true, false)];
  const [resultsOf, keyOf] = [SHAPES[shape], KEYS[keys]];
  const results = ORDERS.flatMap(resultsOf);
  const each = `each orders -> ${resultsOf(1).length} invoices`;
  const expectation = pick(
    `count invoices ${pick("=", ">=")} ${results.length}`,
    `keys invoices ${pick("=", ">=")} ${new Set(ORDERS.filter((order) => resultsOf(order).length).map(keyOf)).size}`,
    ...(shape === "filter" ? [] : [each, `${each} by key`]),
  );
  const { connect, startTest, finalReport, broker, book, clock, pass } = scene();
  startTest({ expect: [expectation], allow: ["duplicates", "reordering"], trust: ["orders"] });
  connect("test").send(ORDERS.map((order) => `${keyOf(order)}${order}`));
  let service = connect("service").join();
  let faultsLeft = 2;
  const meetsFault = (): boolean => random() < 0.06 && faultsLeft-- > 0;

  /** Returns whether the service goes on. */
  function write(order: number, result: string): boolean {
    if (meetsFault()) return false;
    if (meetsFault()) book.add(`Produce ${pick("error=TOPIC_AUTHORIZATION_FAILED", "disconnect after")} times=1`);
    const producer = connect("writer");
    const id = producer.write([`${keyOf(order)} ${result} ${hasIds ? clock.ms : ""}`], { topic: "invoices" });
    pass();
    if (producer.results.get(id)?.[0] === 0 || bug === "swallows") return true;
    return retries && write(order, result);
  }

  while (broker.committed < ORDERS.length) {
    const batch = ORDERS.slice(Math.max(broker.committed, 0)).slice(0, pick(1, 2, 4));
    if (bug === "commits-first") service.commit(batch.at(-1)! + 1);
    if (batch.every((order) => resultsOf(order).every((result) => write(order, result))))
      service.commit(batch.at(-1)! + 1);
    else {
      service.close("client");
      service = connect("service").join();
    }
  }
  const stored = new Set(broker.log("invoices").values.map((value) => value.split(" ")[1]));
  return {
    finalReport,
    hasLoss: stored.size < results.length,
    habits: { shape, keys, bug, hasIds, retries, expectation },
  };
}
