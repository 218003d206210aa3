import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { openRecording } from "./open.ts";
import { readRecording } from "./read.ts";
import { recordingOfTrace } from "./traces.ts";

const read = (trace: string) => readRecording(recordingOfTrace(trace)!.replace(/until .*/, ""));

/** Returns a trace's messages and log events in time order. */
function story(trace: string): string[] {
  return read(trace).entries.flatMap((entry) => {
    if (entry.kind === "message") return `${entry.from}>${entry.to} ${entry.type}`;
    return entry.kind === "note" ? `${entry.node}: ${entry.text}` : [];
  });
}

describe("a ShiViz log", () => {
  // c learns about a only through b, so no message goes from a to c. Events are grouped by host, as in ShiViz's
  // examples.
  const EVENTS = [
    ["c", '{"a":1, "b":2, "c" : 1}', "gets it"],
    ["a", '{"a":1, "c":0}', "asks"],
    ["b", '{"a":1, "b":1}', "is asked"],
    ["b", '{"b":2, "a":1}', "passes it on"],
  ] as const;
  const log = (line: (host: string, clock: string, text: string) => string) =>
    EVENTS.map(([host, clock, text]) => line(host, clock, text)).join("\n");
  const STORY = [
    "a: asks",
    "a>b message",
    "b: is asked",
    "b: passes it on",
    "b>c message",
    "c: gets it",
  ];
  const usual = log((host, clock, text) => `${text}\n${host} ${clock}  `);

  it.each([
    ["the event, then host and clock", usual],
    [
      "GoVector's order, after its regular expression",
      `(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\n${log((host, clock, text) => `${host} ${clock}\n${text}`)}`,
    ],
    [
      "one line per event, as in Akka logs",
      log((host, clock, text) => `[INFO] [12:00] [akka://x/user/${host}] ${clock} ${text}`),
    ],
    ["several executions", `=== one ===\n${usual}\n=== two ===\n${usual}`],
    [
      "threads with long names",
      usual.replaceAll(/(?<=^|")([abc])(?=["]| \{)/gm, "4711@myThread[$1,5,pool]"),
    ],
  ])("%s", (_, text) => {
    expect(story(text)).toEqual(STORY);
  });

  it("opens at its end and is marked as untimed", async () => {
    const { scenario, script } = await openRecording(recordingOfTrace(usual)!, {});
    expect(scenario.recorded.facts).toMatchObject({ timed: false, duration: script.until });
  });

  it.each([
    ['x\na {"a":1, "b":3}', "line 2: this clock counts event 3 of b, which is not in the log"],
    ['a {"a":1, "b":1}\nb {"a":1, "b":1}', "line 1: this clock contradicts that of line 2"],
    ['a {"a":2}\na {"a":2}', "line 2: line 1 has the same host and count"],
    [
      Array.from({ length: 41 }, (_, i) => `h${i} {"h${i}":1}`).join("\n"),
      "the file has 41 hosts; the limit is 40",
    ],
  ])("rejects invalid log %#", (text, message) => {
    expect(() => recordingOfTrace(text)).toThrow(message);
  });

  it("returns null for text that isn't a log", () => {
    expect(recordingOfTrace('Dear all,\nthe limits are {"cpu": 2}.')).toBeNull();
  });
});

describe("OpenTelemetry spans", () => {
  /** The output of `@opentelemetry/exporter-trace-otlp-http` 0.223.3 for three services, with one request per line. */
  const SDK = readFileSync("src/recordings/testing/otlp-spans.jsonl", "utf8");
  const span = (spanId: string, parentSpanId: string, start: number, end: number, kind = 2) => ({
    ...{ traceId: "t", spanId, parentSpanId, name: spanId, kind },
    ...{ startTimeUnixNano: `${start}000`, endTimeUnixNano: end * 1_000 },
  });
  const otlp = (...services: readonly object[][]) =>
    JSON.stringify(
      {
        resourceSpans: services.map((spans, i) => ({
          resource: { attributes: [{ key: "service.name", value: { stringValue: `s${i}` } }] },
          scopeSpans: [{ spans }],
        })),
      },
      null,
      2,
    );

  it("SDK output becomes requests, responses, and operations", () => {
    expect(story(SDK)).toEqual([
      "frontend>cart GET /cart",
      "cart>frontend response",
      "frontend>payment POST /charge",
      "payment: card declined",
      "payment>frontend error",
    ]);
    expect(read(SDK).entries.filter(({ kind }) => kind === "operation")).toHaveLength(6);
  });

  it("a child that starts before its parent is shifted, and the header says so", () => {
    const { header, entries } = read(
      otlp([span("a", "", 500, 900, 3)], [span("b", "a", 400, 600)]),
    );
    expect(entries.find(({ line }) => line === 4)).toMatchObject({
      client: "s1",
      time: 100,
      took: 200,
    });
    expect(header.capture).toContain("One span began before its parent");
  });

  it("may omit every optional field", () => {
    const minimal =
      '{"resourceSpans":[{"scopeSpans":[{"spans":[{"traceId":"t","spanId":"a","startTimeUnixNano":"1000","endTimeUnixNano":3000}]}]}]}';
    expect(read(minimal).entries).toMatchObject([
      { client: "unknown", operation: { f: "unnamed" }, took: 2, outcome: "ok" },
    ]);
  });

  it("a producer gets no response", () => {
    expect(story(otlp([span("a", "", 1, 2, 4)], [span("b", "a", 50, 60, 5)]))).toEqual(["s0>s1 b"]);
  });

  it.each([
    [SDK.slice(0, -20), "line 3: invalid JSON; the file may be damaged or truncated"],
    [otlp([]), "the file has no spans"],
    [
      '{"resourceSpans":[{"scopeSpans":[{"spans":[{"traceId":"t"}]}]}]}',
      "line 1: “spanId” is missing",
    ],
    [
      SDK.replace('"1798224111484000000"', '"soon"'),
      "line 1: “startTimeUnixNano” must be a timestamp in nanoseconds",
    ],
    [otlp([span("a", "b", 1, 2), span("b", "a", 1, 2)]), "line 1: the parents of “a” form a cycle"],
    [otlp([span("a", "", 2, 1)]), "line 1: the span “a” ends before it starts"],
    [otlp([span("a", "", 1, 1e12)]), "“took” must be an integer number of µs, from 0 to one day"],
  ])("rejects invalid file %#", (text, message) => {
    expect(() => recordingOfTrace(text)).toThrow(message);
  });
});
