import { describe, expect, test } from "vitest";
import type { TraceRow } from "../../../worker/messages/frame.ts";
import { FilterCache, NO_FILTER, matchesFilter, type Filter } from "./filter.ts";

let ids = 0;
function row(changes: Partial<TraceRow>): TraceRow {
  return {
    id: ++ids,
    time: 0,
    type: "send",
    node: "n1",
    peer: "n2",
    message: 1,
    cause: 0,
    label: "RequestVote 3",
    eli5: "n1 asks for votes.",
    expert: "n1 sent RequestVote.",
    weight: "detail",
    ...changes,
  };
}

const only = (changes: Partial<Filter>) => matchesFilter({ ...NO_FILTER, ...changes });

describe("the event log filter", () => {
  test("matches words in any field, and message IDs exactly", () => {
    expect(only({ text: "requestvote" })(row({}))).toBe(true);
    expect(only({ text: "votes N2" })(row({}))).toBe(true);
    expect(only({ text: "votes n3" })(row({}))).toBe(false);
    expect(only({ text: "m1" })(row({ message: 1 }))).toBe(true);
    expect(only({ text: "m1" })(row({ message: 17 }))).toBe(false);
  });

  test("matches a node as sender or receiver, and an event type", () => {
    expect(only({ node: "n2" })(row({}))).toBe(true);
    expect(only({ node: "n3" })(row({}))).toBe(false);
    expect(only({ category: "messages" })(row({ type: "drop" }))).toBe(true);
    expect(only({ category: "clients" })(row({ type: "drop" }))).toBe(false);
  });

  test("cached results stay correct when the list grows or forks, or the filter changes", () => {
    const filtered = new FilterCache();
    const list = [row({}), row({ type: "timer" }), row({})];
    const messages: Filter = { ...NO_FILTER, category: "messages" };
    const fresh = (filter: Filter) => list.filter(matchesFilter(filter));
    expect(filtered.of(list, messages)).toEqual(fresh(messages));
    list.push(row({}), row({ type: "stateName" }));
    expect(filtered.of(list, messages)).toEqual(fresh(messages));
    list.length = 2;
    list.push(row({ type: "deliver" }), row({ type: "timer" }), row({}));
    expect(filtered.of(list, messages)).toEqual(fresh(messages));
    const timers: Filter = { ...NO_FILTER, category: "timers" };
    expect(filtered.of(list, timers)).toEqual(fresh(timers));
    expect(filtered.of(list, NO_FILTER)).toBe(list);
  });
});
