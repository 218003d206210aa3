/** Checks that recording an experiment again would produce the same wording as the recording in its lesson. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { Timeline, type Event, type Message } from "./events.ts";
import { SCRIPTS } from "./scripts.ts";
import { describeCapture, describeThinning } from "./write.ts";

type MessageLine = [number, string, string, number | null, string | number, number?];

function toMessage([time, from, to, took, type, term]: MessageLine): Message {
  const label = typeof type === "number" ? `${type} bytes` : type;
  return { time, from, to, took, type: label, term: term ?? null };
}

test.each(SCRIPTS)("the header of $name matches its script", (script) => {
  const path = `src/lessons/${script.lesson}/recordings/${script.name}.jsonl`;
  const [first, ...rest] = readFileSync(path, "utf8").trim().split("\n");
  const header = JSON.parse(first!) as { duration: number; thinned?: string };
  const lines = rest.map((line) => JSON.parse(line) as Event | MessageLine);
  const events = lines.filter((line): line is Event => !Array.isArray(line));
  const messages = lines.filter((line): line is MessageLine => Array.isArray(line)).map(toMessage);
  // Only the header says how many messages there were before thinning.
  const total = Number(/([\d,]+) messages\.$/.exec(header.thinned ?? "")?.[1]?.replaceAll(",", ""));

  expect(header).toMatchObject({
    ...script.header,
    seen: script.summarize(new Timeline(events, messages, header.duration)).seen,
    capture: describeCapture(script),
    ...(script.thinning && { thinned: describeThinning(script.thinning, messages.length, total) }),
  });
});
