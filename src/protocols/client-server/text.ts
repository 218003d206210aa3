/** The text that this protocol shows to learners. */
import type { LogEvents, Parameter, Rule } from "#sdk";
import { RETRY, TIMEOUT } from "./client.ts";

// What client and server tell of themselves. For a child, friends put slips of paper through a hatch, and a cook makes pancakes.

const RPC = "Birrell & Nelson 1984, §3";

interface OfCall {
  readonly op: number;
}

export const logEvents = {
  asked: (client) => ({
    eli5: `${client} puts a slip through the hatch: “A pancake, please!”`,
    expert: `${client} calls the server.`,
    weight: "detail",
  }),
  "asked-again": (client, _: OfCall) => ({
    eli5: `No pancake has come. ${client} writes a second slip.`,
    expert: `${client} has had no response in time and sends its request again.`,
    source: RPC,
  }),
  "gave-up": (client, _: OfCall) => ({
    eli5: `${client} has waited for too long and goes away hungry.`,
    expert: `${client} has had no response in time and gives up. It does not know whether the server has done the work.`,
    source: RPC,
  }),
  "came-too-late": (client, _: { readonly id: string }) => ({
    eli5: `A pancake comes for ${client}, but ${client} no longer waits for it.`,
    expert: `A response reaches ${client} after its call has ended. ${client} discards it.`,
    source: RPC,
  }),
  "started-empty": (server) => ({
    eli5: `${server} is back at the stove. All slips are gone.`,
    expert: `${server} has restarted with an empty queue: requests were in memory only.`,
    weight: "detail",
  }),
} satisfies LogEvents;

// The client’s two rules, and what history knows them by.

export const rules: readonly Rule[] = [
  {
    id: TIMEOUT,
    label: "timeout",
    eli5: "If no pancake comes for a long time, you stop waiting. Without it you stand at the hatch for ever when your slip is lost.",
    expert:
      "A call without a response ends after a fixed time. Off: a single lost message makes the client wait for ever.",
    source: "gRPC documentation, Deadlines",
    realWorld:
      "gRPC sets no deadline by itself, and Python’s Requests has no timeout by default: their documentation warns that a call may hang. Pylint (W3101) and Ruff (S113) report calls without one.",
  },
  {
    id: RETRY,
    label: "retry",
    eli5: "If no pancake comes, you write a second slip. Without it one lost slip leaves you hungry.",
    expert:
      "A client that has had no response in time sends its request once more. Off: a request that is lost is never served.",
    source: "Birrell & Nelson 1984, §3.2",
    realWorld:
      "Birrell and Nelson’s callers retransmit until the server acknowledges. In their standard mode the AWS SDKs make three attempts by default.",
  },
];

// What a learner may set: how much the clients ask, and for how long they wait.

export const parameters: readonly Parameter[] = [
  {
    id: "load",
    label: "Load",
    help: "How much the clients ask: the share of its time for which the server is busy if each call needs one request.",
    values: [
      { value: "30%", label: "30%" },
      { value: "none", label: "Off", help: "Only you ask." },
      { value: "50%", label: "50%" },
      { value: "60%", label: "60%" },
      { value: "90%", label: "90%" },
    ],
    range: { min: "0%", max: "150%" },
  },
  {
    id: "timeout",
    label: "Timeout",
    help: "How long a client waits for a response. The server needs half a second for a request, on average.",
    values: [
      { value: "4s", label: "4 s" },
      { value: "1s", label: "1 s" },
      { value: "2s", label: "2 s" },
      { value: "20s", label: "20 s" },
    ],
    range: { min: "100ms", max: "60s" },
  },
];
