import { SECOND, workloadTraffic, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "One animal keeps the hockey score, and helpers copy it. If the scorekeeper falls asleep, the coach picks a helper to take over.",
    student:
      "The [primary](term:primary) handles writes and copies its log to the backups. If it stops responding, the operator can promote a backup in a [failover](term:failover).",
  },
  mainSetting: { parameter: "replication" },
  traffic: workloadTraffic,
  requests: {
    c1: ["write x 0-3", "read x", "write x 0-4", "read x"],
    c2: ["write x 0-5", "read x", "write x 0-6", "read x"],
  },
  window: 3 * SECOND,
  stuckAfter: 1 * SECOND,
  metrics: [{ type: "latency" }, { type: "count", events: ["took-over"], label: "failovers" }],
  explanations: [
    {
      down: "operator",
      text: {
        five: "The coach is asleep. The scorekeeper doesn’t need the coach, but nobody can pick a new scorekeeper.",
        student:
          "The operator isn’t involved in reads or writes. While it’s down, though, nothing can replace a failed primary.",
      },
    },
    {
      settings: { failover: "by-hand" },
      down: "server",
      text: {
        five: "The coach won’t pick a new scorekeeper until someone asks. Right-click a kid to send that request.",
        student:
          "Failover is manual, so the operator only raises an alarm if the primary is unreachable. Right-click a client and send a failover request to promote a backup.",
      },
    },
    {
      settings: { "wait-for-backup": "off" },
      text: {
        five: "The scorekeeper says “Got it!” before the helpers copy anything. If a helper takes over, the last goals can be missing.",
        student:
          "The primary acknowledges writes without waiting for a backup, whatever the replication mode. A failover loses any writes that it hasn’t shipped yet.",
      },
    },
    {
      settings: { replication: "asynchronous" },
      text: {
        five: "The scorekeeper says “Got it!” before the helpers copy anything. If a helper takes over, the last goals can be missing.",
        student:
          "With [asynchronous replication](term:asynchronous-replication), the primary doesn’t wait for backups. A failover needs a quorum of servers and loses any writes that weren’t shipped yet.",
      },
    },
    {
      settings: { silence: "carry-on" },
      text: {
        five: "The scorekeeper waits for the helpers, but only for a little while. After that, goals go into just one notebook.",
        student:
          "The primary waits up to 2 seconds for the backups it needs, then acknowledges writes alone. A failover can lose those writes.",
      },
    },
    {
      settings: { replication: "synchronous" },
      text: {
        five: "The scorekeeper waits for all the helpers before saying “Got it!” If one is missing, every goal has to wait.",
        student:
          "With [synchronous replication](term:synchronous-replication), a write must reach every backup. One unreachable server blocks all writes, even after a failover.",
      },
    },
    {
      fault: "network",
      text: {
        five: "The coach only picks a new scorekeeper when the old one stops answering. If the scorekeeper just can’t reach the helpers or you, you have to wait.",
        student:
          "The operator replaces a primary only when its own pings go unanswered. If the primary still answers them but can’t reach its backups or a client, those requests keep failing.",
      },
    },
    {
      text: {
        five: "The scorekeeper waits for one helper before saying “Got it!” The coach needs most of the animals to pick a new scorekeeper.",
        student:
          "With [semi-synchronous replication](term:semi-synchronous-replication), a write needs the primary and, by default, one backup. A failover then needs all servers but one, so at least one of them has every acknowledged write.",
      },
    },
  ],
  suggestions: [
    {
      done: "crash n1",
      text: {
        five: "Click n1 to put the scorekeeper to sleep. Who takes over?",
        student: "Click n1 to crash the primary. How long do clients wait for the failover?",
      },
    },
    {
      done: "set replication synchronous",
      text: {
        five: "Switch to Sync while one animal is asleep. Do goals still get counted?",
        student: "Switch to Sync while one server is down. Do writes still succeed?",
      },
    },
    {
      done: "set replication asynchronous",
      text: {
        five: "Use “Heal all” and switch to Async. How fast is “Got it!” now?",
        student: "Use “Heal all” and switch to Async. How much does latency drop?",
      },
    },
    {
      done: "partition",
      text: {
        five: "Draw a line around the scorekeeper and c1, wait, then use “Heal all.” Which goals get erased?",
        student:
          "Separate the primary and c1 from the rest, wait for the failover, then heal. Which acknowledged writes are lost?",
      },
    },
  ],
};
