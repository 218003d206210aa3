import { MILLISECOND, SECOND, workloadTraffic, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Each café has a bulletin board, and notes spread slowly between them. A card in your pocket lists the notes you’ve written and seen.",
    student:
      "Clients send each request to a random server, and servers are only [eventually consistent](term:eventual-consistency). A session tracks what its client has read and written, so servers know when they’re behind.",
  },
  mainSetting: { rule: "read-your-writes" },
  traffic: workloadTraffic,
  requests: {
    c1: ["write day {value}", "read day"],
    c2: ["write cake {value}", "read cake"],
    c3: ["write music {value}", "read music"],
  },
  window: 3 * SECOND,
  stuckAfter: 500 * MILLISECOND,
  metrics: [{ type: "count", events: ["behind"], label: "waits to catch up" }, { type: "latency" }],
  explanations: [
    {
      down: "server",
      text: {
        five: "If one café is closed, you can go read at another. But if only the closed café has a note you need, you have to wait.",
        student:
          "A read moves on to another server, but a write sent to a crashed server times out. If a session needs a write that only that server has, its requests wait.",
      },
    },
    {
      fault: "network",
      text: {
        five: "A waiter who’s missing a note you need has to phone another café. If the call can’t get through, the waiter can’t help you.",
        student:
          "A server that lacks a write that the session requires must fetch it first. If it can’t reach a server with that write, it doesn’t answer.",
      },
    },
    {
      settings: { "read-your-writes": "off" },
      text: {
        five: "The waiter doesn’t check for your own notes before showing you the board. The note you just wrote might be missing.",
        student:
          "Without read your writes, a server answers even if it lacks the client’s own writes. A client can write a value and then read the old one.",
      },
    },
    {
      text: {
        five: "The waiter checks your card. If the board is missing one of your notes, the waiter phones for it first.",
        student:
          "Each request carries a [version vector](term:version-vector). A server that lacks the client’s own writes fetches them before it answers a read.",
      },
    },
  ],
  suggestions: [
    {
      done: "client",
      text: {
        five: "Click c1 to pin up a note, then click again to look for it. Is it there?",
        student:
          "Click c1 to write, then click it again to read. Does the server have to catch up first?",
      },
    },
    {
      done: "rule read-your-writes off",
      text: {
        five: "Turn off “read your writes.” Can everyone still find their own notes?",
        student: "Turn off read your writes. How soon does a client miss its own write?",
      },
    },
    {
      done: "crash",
      text: {
        five: "Turn the rule back on and click n1 to close that café. Who has to wait?",
        student: "Turn the rule back on and crash n1. Which requests have to wait?",
      },
    },
  ],
};
