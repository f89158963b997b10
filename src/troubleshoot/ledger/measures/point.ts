/** A value at a time in seconds since 1970, and the number of the exchange that had it. 0 if there is no exchange. */
export type Point = [time: number, value: number, exchange: number];
