import { expect, test } from "vitest";
import type { TraceRow } from "../../../worker/messages/frame.ts";
import { movesAmong, type Move } from "../../store/exercise-retry.ts";
import { describeMove, forecastAt } from "./attempt-events.ts";

const step = (at: number, text: string, event: number | null = null): Move => ({
  at,
  text,
  type: text.split(" ")[0]!,
  event,
});

test("an event is crossed out only after its time has passed without it", () => {
  const forecast = [{ at: 100, text: "A crashes.", event: { after: 50, before: 150, events: [] } }];
  const stateAt = (time: number, happened: boolean) =>
    forecastAt(forecast, [happened], time)[0]!.state;
  expect([stateAt(149, false), stateAt(150, false), stateAt(150, true)]).toEqual([
    "upcoming",
    "prevented",
    "happened",
  ]);
});

test("the exercise's own script isn't the learner's, even if a move repeats one of its lines", () => {
  const setup = [step(1, "client c1 read x"), step(5, "crash n1")];
  const moves = [step(1, "client c1 read x"), step(2, "crash n1")];
  expect(movesAmong([setup[0]!, ...moves, setup[1]!], setup)).toEqual(moves);
});

test("dragging a slider is one move", () => {
  const moves = [step(1, "set r 1"), step(1, "set r 2"), step(1, "set w 2")];
  expect(movesAmong(moves, [])).toEqual(moves.slice(1));
});

test("a move is described in the words of its button or its message", () => {
  const rows = [
    { id: 1, type: "send", node: "c1", peer: "n1", message: 7, label: "request" },
    { id: 2, type: "intervention", node: null, message: 7, label: "", expert: "You crashed n1." },
  ].map((row: object) => row as TraceRow);
  const exercise = {
    requests: [{ client: "c1", label: "Look", line: "client c1 read x" }],
    timers: [{ timer: "gossip", label: "Tell a friend" }],
  };
  const lines = ["client c1 read x", "fire n2 gossip", "drop m7", "set w 0.25", "crash n1"];
  const values = [{ value: "0.25", label: "25%" }];
  const parameters = [{ id: "w", label: "Weight of n1", help: "", values }];
  expect(lines.map((line) => describeMove(step(1, line, 2), exercise, parameters, rows))).toEqual([
    "c1: Look",
    "n2: Tell a friend",
    "You dropped a message from c1 to n1 (request).",
    "You set Weight of n1 to 25%.",
    "You crashed n1.",
  ]);
  expect(describeMove(step(9, "crash n1"), exercise, parameters, rows)).toBeNull();
});
