// JSON events with IDs, numbers and words from a seed.
import { randomOf } from "../../test/random.ts";

/** Timestamp of the first record. Each further record is 1 ms later. */
export const FIRST_TIMESTAMP = 1_700_000_000_000;

/** A record as text. */
export type Event = [key: string, value: string];

const random = randomOf(7);
const below = (limit: number): number => (random() * 2 ** 32) % limit;
const repeat = <T>(length: number, make: (index: number) => T): T[] => Array.from({ length }, (_, i) => make(i));
const pick = (choices: ArrayLike<string>): string => choices[below(choices.length)]!;
const hex = (length: number): string => repeat(length, () => below(16).toString(16)).join("");
const WORDS = repeat(400, () => repeat(2 + below(3), () => pick("bdfgklmnprstv") + pick("aeiou")).join(""));
/** Earlier words are more frequent. */
const words = (count: number): string => repeat(count, () => WORDS[below(1 + below(WORDS.length))]).join(" ");

/** Values of about 100 bytes. */
export const CLICKS: Event[] = makeEvents(8192, (index) => ({
  id: hex(12),
  user: below(1e6),
  event: pick(["view", "click", "cart", "buy"]),
  ts: FIRST_TIMESTAMP + index * 7,
  amount: below(1e5) / 100,
  cc: pick(["DE", "US", "FR", "JP"]),
}));

/** Values of about 1 KB. */
export const ORDERS: Event[] = makeEvents(1024, (index) => ({
  orderId: [8, 4, 4, 4, 12].map(hex).join("-"),
  createdAt: new Date(FIRST_TIMESTAMP + index * 137).toISOString(),
  status: pick(["NEW", "PAID", "SHIPPED"]),
  customer: {
    id: below(1e7),
    name: words(2),
    tier: pick(["free", "plus"]),
    address: { street: words(2), city: words(1), zip: `${below(1e5)}` },
  },
  items: repeat(4 + below(3), () => ({
    sku: `SKU-${hex(6)}`,
    title: words(4),
    quantity: 1 + below(5),
    price: below(1e5) / 100,
    currency: "EUR",
    inStock: below(9) > 0,
  })),
  note: words(10),
  traceId: hex(32),
}));

/** Values of 16 bytes, with keys of 4. */
export const IDS: Event[] = repeat(8192, () => [hex(4), hex(16)]);

/** Values of about 100 KB. */
export const ORDER_LISTS: Event[] = repeat(8, (list) => [
  hex(12),
  `[${repeat(100, (i) => ORDERS[100 * list + i]![1])}]`,
]);

const GREETINGS = ["Grüße", "café", "привет", "こんにちは", "你好", "👋"];

/** Values of about 200 bytes, with characters of one to four bytes. */
export const CHATS: Event[] = repeat(4096, () => [
  hex(12),
  repeat(12, () => `${pick(GREETINGS)} ${words(1)}`).join(" "),
]);

function makeEvents(count: number, makeValue: (index: number) => object): Event[] {
  return repeat(count, (index) => [`user-${1e6 + below(9e6)}`, JSON.stringify(makeValue(index))]);
}
