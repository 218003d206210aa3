import { expect, test } from "vitest";
import { timerName } from "./timer-name.ts";

test.each([
  ["electionTimeout", "election timeout"],
  ["timeout", "timeout"],
  ["heartbeat", "heartbeat timer"],
  ["thinkTime", "think timer"],
  ["giveUp", "give up timer"],
  ["lease-end", "lease end timer"],
])("the timer %s is called “%s”", (label, name) => {
  expect(timerName(label)).toBe(name);
});
