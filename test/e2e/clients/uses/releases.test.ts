import { expect, test } from "vitest";
import { CLIENT_PROFILES } from "../../../../src/conformance/broker/imitation/profiles.ts";
import { LIBRARIES } from "../libraries.ts";

test.each(CLIENT_PROFILES)("the profile of $name has the release that CI installs", ({ id, release }) => {
  expect(LIBRARIES.find(({ name }) => name === id)!.version).toBe(release);
});
