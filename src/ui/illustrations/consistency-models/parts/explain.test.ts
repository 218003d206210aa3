import { expect, test } from "vitest";
import type { Request } from "../../../../lessons/consistency-models/requests.ts";
import { explain, missesCause } from "./explain.ts";

/** Builds a history from requests such as `c1 write day Sat`, which run one after another. */
const historyOf = (text: string) =>
  text.split(", ").map((line, i) => {
    const [client, f, key, value] = line.split(" ");
    return { client, f, key, value, from: 2 * i, to: 2 * i + 1 } as Request;
  });

test.each([
  ["c1 write day Sun, c2 write day Fri, c1 read day Fri, c2 read day Sun", false],
  ["c1 write day Sun, c1 write food Cake, c3 read food Cake, c3 read day nothing", true],
  ["c1 write day Sat, c1 write day Sun, c3 read day Sun, c3 read day Sat", true],
])("no order explains “%s,” and a missed cause is %s", (text, isMissed) => {
  expect(explain(historyOf(text)).kind).toBe("none");
  expect(missesCause(historyOf(text))).toBe(isMissed);
});
