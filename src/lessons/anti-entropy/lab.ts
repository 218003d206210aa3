import { MILLISECOND, SECOND, workloadTraffic, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Some friends keep copies of one address book. They compare check numbers to find the pages that don’t match, so nobody has to read the whole book aloud.",
    student:
      "Each replica keeps a copy of one table. To find missed writes, replicas compare [Merkle trees](term:merkle-tree) and send only the rows under the leaves that differ.",
  },
  mainSetting: { parameter: "repair" },
  traffic: workloadTraffic,
  start: ["client c1 read f"],
  requests: { "*": ["write f {value}", "read f", "delete f"] },
  window: 4 * SECOND,
  stuckAfter: 500 * MILLISECOND,
  metrics: [{ type: "count", events: ["shipped"], label: "repair transfers" }, { type: "latency" }],
  explanations: [
    {
      fault: "crash",
      down: "replica",
      text: {
        five: "A sleeping friend misses every new address, so callers try the next friend. After waking up, that friend has to compare books to catch up.",
        student:
          "Clients retry at another replica when one doesn’t answer. The crashed replica misses writes, and if it misses a delete for longer than the [grace period](term:grace-period), the row can come back.",
      },
    },
    {
      fault: "network",
      text: {
        five: "Friends call each other just once about a new address. Anyone who misses that call keeps the old address until they compare books.",
        student:
          "A replica answers from its own copy and forwards each write only once. If a cut link drops that message, the copies differ until a repair or a newer write gets through.",
      },
    },
    {
      settings: { disks: "failing", checksum: "on" },
      text: {
        five: "The ink in these books smudges. A check number beside each address shows which copy is still good.",
        student:
          "Failing disks cause [silent corruption](term:silent-corruption). A replica refuses to serve a row that fails its checksum, and a repair replaces the row with an intact copy.",
      },
    },
    {
      settings: { repair: "hourly" },
      text: {
        five: "The friends compare books only once an hour, so a wrong address can stay wrong for a long time.",
        student:
          "Repairs run only once an hour, so a replica that missed a write serves the old value until then, unless the row is written again.",
      },
    },
    {
      text: {
        five: "The friends keep comparing their check numbers. If the numbers for the whole book match, there’s nothing to fix.",
        student:
          "At each repair interval, a replica compares its tree with a peer’s. If the root hashes match, the repair ends without sending any rows.",
      },
    },
  ],
  suggestions: [
    {
      done: "crash n2",
      text: {
        five: "Click n2 to put that friend to sleep. Who answers c2 now?",
        student: "Click n2 to crash it. Where do c2’s requests go, and how long do they take?",
      },
    },
    {
      done: "restart",
      text: {
        five: "Wait for an address to change, then wake your friend up. Watch the books get fixed.",
        student:
          "Wait for a write, then restart the replica. Watch a repair send the rows it missed.",
      },
    },
    {
      done: "set repair hourly",
      text: {
        five: "Switch to Hourly and let a friend take another nap. Who fixes that book now?",
        student:
          "Switch to Hourly, then crash and restart a replica again. How long does it stay out of date?",
      },
    },
  ],
};
