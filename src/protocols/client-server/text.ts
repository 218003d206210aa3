/** The text that this protocol shows to learners. */
import type { LogEvents, Parameter, Rule } from "#sdk";
import { RETRY, TIMEOUT } from "./machine.ts";

// In the child's story, three friends send notes to Bear, who makes tickets for the merry-go-round.

const RPC = "Birrell & Nelson 1984, §3";

interface CallDetails {
  readonly op: number;
}

export const logEvents = {
  asked: (client) => ({
    eli5: `${client} sends a note: “One ticket, please!”`,
    expert: `${client} calls the server.`,
    weight: "detail",
  }),
  "asked-again": (client, _: CallDetails) => ({
    eli5: `No ticket came, so ${client} sends a second note.`,
    expert: `${client} times out and retries the request.`,
    source: RPC,
  }),
  "gave-up": (client, _: CallDetails) => ({
    eli5: `${client} gets tired of waiting and gives up.`,
    expert: `${client} times out and gives up, without knowing whether the server did the work.`,
    source: RPC,
  }),
  "came-too-late": (client, _: { readonly id: string }) => ({
    eli5: `A ticket comes for ${client}, who isn’t waiting for it anymore.`,
    expert: `${client} discards a response to a call that already ended.`,
    source: RPC,
  }),
  "started-empty": (server) => ({
    eli5: `${server} wakes up, and all the notes are gone.`,
    expert: `${server} restarts with an empty queue, because the requests were only in memory.`,
    weight: "detail",
  }),
} satisfies LogEvents;

export const rules: readonly Rule[] = [
  {
    id: TIMEOUT,
    label: "timeout",
    eli5: "If no ticket comes for a long time, stop waiting. Otherwise, one lost note leaves you waiting forever.",
    expert:
      "A client stops waiting for a response after a fixed time. Without this rule, one lost message makes it wait forever.",
    source: "gRPC documentation, Deadlines",
    realWorld:
      "By default, gRPC has no deadline and Python’s Requests has no timeout, and the documentation for both warns that a call can hang. Pylint (W3101) and Ruff (S113) flag Requests calls without one.",
  },
  {
    id: RETRY,
    label: "retry",
    eli5: "If no ticket comes, send a second note. Otherwise, one lost note means no ride.",
    expert:
      "After a timeout, a client sends its request one more time. Without this rule, a lost request is never served.",
    source: "Birrell & Nelson 1984, §3.2",
    realWorld:
      "In Birrell and Nelson’s RPC system, callers retransmit until the server acknowledges the request. The AWS SDKs make three attempts by default in standard mode.",
  },
];

export const parameters: readonly Parameter[] = [
  {
    id: "load",
    label: "Load",
    help: "The incoming work as a percentage of what the server can handle, not counting retries.",
    values: [
      { value: "30%", label: "30%" },
      { value: "none", label: "Off", help: "Clients send requests only when you click them." },
      { value: "50%", label: "50%" },
      { value: "60%", label: "60%" },
      { value: "90%", label: "90%" },
      { value: "200%", label: "200%" },
    ],
    range: { min: "0%", max: "200%" },
  },
  {
    id: "timeout",
    label: "Timeout",
    help: "How long a client waits for a response. A request takes the server half a second on average.",
    values: [
      { value: "4s", label: "4 s" },
      { value: "1s", label: "1 s" },
      { value: "2s", label: "2 s" },
      { value: "20s", label: "20 s" },
      { value: "500ms", label: "500 ms" },
    ],
    range: { min: "100ms", max: "60s" },
  },
];
