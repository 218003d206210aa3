import { SECOND } from "../../../sim/time.ts";
import { STORE, type Challenge } from "./challenge.ts";

const USERS = "users rate=300 keys=3000 skew=0";

export const threeRegions: Challenge = {
  id: "three-regions",
  title: "Three regions",
  task: "Lose a region without losing a write",
  story:
    "People on three continents keep their account settings with you, and each continent has its own data center. When one data center is cut off from the other two, people can still reach all three.",
  schedule: [
    "For 25 s, each region’s users make 300 requests per second, and 10% of those are writes. A round trip between regions takes 70 ms.",
    "From 8 s to 18 s, the data center with the store’s leader is cut off from the other two.",
  ],
  start: [
    'add us region label="America"',
    'add eu region label="Europe"',
    'add asia region label="Asia"',
    `add americans ${USERS} region=us label="US users"`,
    `add europeans ${USERS} region=eu label="EU users"`,
    `add asians ${USERS} region=asia label="Asia users"`,
    'add api service instances=6 region=us+eu+asia label="Accounts"',
    'add db sql replicas=2 reads=replicas region=us+eu+asia label="Settings"',
    "wire americans api",
    "wire europeans api",
    "wire asians api",
    "wire api db",
  ],
  duration: 25,
  events: [{ at: 8, type: "isolate", until: 18 }],
  routes: [["api", STORE]],
  goals: [
    {
      measure: "lost-writes",
      label: "No confirmed write is lost",
      atMost: 0,
      why: "An asynchronous primary that is cut off doesn’t know that it has been replaced. It keeps confirming writes, and they vanish when the partition heals.",
      lesson: "split-brain",
    },
    {
      measure: "staleness",
      label: "No read is more than 2 s out of date",
      atMost: 2_000,
      why: "A node that is cut off misses every new write. To stay consistent, it has to stop answering reads.",
      lesson: "cap",
    },
    {
      measure: "read-latency-p50",
      label: "The median read takes at most 50 ms",
      atMost: 50,
      why: "A round trip to another region takes 70 ms, so most reads must be answered in the user’s own region.",
      lesson: "raft-reads",
    },
    {
      measure: "error-rate",
      label: "97% of requests succeed within 3 s",
      atMost: 0.03,
      within: 3 * SECOND,
      why: "The region that is cut off can’t serve its users, so their requests have to move to another region.",
      lesson: "cap",
    },
  ],
  budget: 18,
  hints: [
    "Which store confirms a write only when a majority of its nodes has it? Put one of its nodes in each region.",
    "Reads at the nearest node are fast, but a node that is cut off falls further and further behind. Look for a staleness limit.",
    "A retry goes to an instance that hasn’t been tried, and each region has two. How many retries does it take to leave a region?",
    "Use a Raft store in all three regions, with reads at the nearest node and a staleness limit of 1 s. Give the wire to it a timeout of 300 ms, and give each wire from users three retries.",
  ],
};
