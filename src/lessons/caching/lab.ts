import { SECOND, workloadTraffic, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "The cook knows what’s for lunch, but the kitchen is far away. The kids write the answer on a board so that everyone can read it quickly.",
    student:
      "Web servers show a lunch menu that’s stored in a slow database. A cache keeps a copy in memory until its [time to live](term:time-to-live) runs out, so most reads skip the database.",
  },
  mainSetting: { parameter: "policy" },
  traffic: workloadTraffic,
  requests: { "*": ["write menu {value}", "read menu"] },
  window: 3 * SECOND,
  stuckAfter: 0.5 * SECOND,
  metrics: [
    { type: "count", events: ["missed", "bypassed"], label: "cache misses" },
    { type: "latency" },
  ],
  explanations: [
    {
      settings: { policy: "cache-aside", "invalidate-after-write": "on" },
      down: "cache",
      text: {
        five: "Without the board, the kids have to ask the cook. A kid who changes lunch has to wait until the board can be wiped.",
        student:
          "When the cache doesn’t respond, reads fall back to the slower database. A write isn’t acknowledged until the cached copy has been deleted, so writes need the cache.",
      },
    },
    {
      settings: { policy: "write-back" },
      down: "cache",
      text: {
        five: "New lunches go on the board first, and the cook hears later. If the board gets erased before then, the new lunch is forgotten.",
        student:
          "With write-back, a crash of the cache loses acknowledged writes that haven’t reached the database. Reads can fall back to the database, but new writes need the cache.",
      },
    },
    {
      settings: { policy: "write-through" },
      down: "cache",
      text: {
        five: "Without the board, the kids can still ask the cook. But nobody can change lunch, because changes go to the board first.",
        student:
          "When the cache doesn’t respond, reads fall back to the slower database. With write-through, every write goes to the cache first, so writes have no fallback.",
      },
    },
    {
      settings: { policy: "write-back" },
      down: "database",
      text: {
        five: "The kids can read the board and write a new lunch on it. The cook hears about it after waking up.",
        student:
          "With write-back, the cache acknowledges writes itself and holds them until the database confirms them. A read only needs the database when the cache has no copy.",
      },
    },
    {
      down: "database",
      text: {
        five: "The kids can read the board until the chalk fades. After that they need the cook, and they need the cook to change lunch, too.",
        student:
          "The cache can serve reads without the database until its copy expires. Cache misses and writes both need the database.",
      },
    },
    {
      text: {
        five: "The kids check the board first. If it’s empty or they can’t see it, they take the long walk to the kitchen.",
        student:
          "A web server reads from the cache first. After a miss, or 100 ms without a response, it queries the database, which takes longer.",
      },
    },
  ],
  suggestions: [
    {
      done: "crash cache",
      text: {
        five: "Click the cache to take the board away. How long does it take to find out what’s for lunch?",
        student: "Crash the cache and watch the latency. Where do the reads go now?",
      },
    },
    {
      done: "crash db",
      text: {
        five: "Use “Heal all,” wait a moment, and put the cook, db, to sleep. What still works?",
        student:
          "Use “Heal all,” let the cache refill, and crash db. Which requests still succeed?",
      },
    },
    {
      done: "set policy write-back",
      text: {
        five: "Switch to write-back, then put the cook to sleep again. Can the kids change lunch now?",
        student:
          "Switch to write-back, which starts a new run, and crash db again. Do writes succeed now?",
      },
    },
  ],
};
