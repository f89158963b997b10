import { expect, test } from "vitest";
import { Script } from "../script.ts";
import { profileIn } from "./profile.ts";

test.for([
  [-1, false],
  [0, true],
] as const)("producer ID %i means enable.idempotence=%s", async ([producerId, isIdempotent]) => {
  const script = new Script();
  script.connect("app").produce(0, { producerId });
  expect((await profileIn(script, "app")).settings["enable.idempotence"]).toBe(isIdempotent);
});
