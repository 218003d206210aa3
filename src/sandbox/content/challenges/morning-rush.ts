import { SECOND } from "../../../sim/time.ts";
import type { Challenge } from "./challenge.ts";

export const morningRush: Challenge = {
  id: "morning-rush",
  title: "Morning rush",
  task: "Be ready for rush hour without paying for it all night",
  story:
    "Your app tells people when their bus is coming. It’s quiet at night and eight times busier in the morning. You can afford four instances on average, and a new one takes five seconds to start.",
  schedule: [
    "From 40 s to 60 s, traffic rises from 325 to 2,600 requests per second. It stays there until 70 s.",
    "At 62 s, an instance crashes.",
    "At 64 s, the registry crashes.",
  ],
  start: [
    'add riders users rate=325 writes=0% ramp=20s label="Riders"',
    'add lb balancer label="Balancer"',
    'add registry registry label="Registry"',
    'add api service instances=5 boot=5s label="Bus times"',
    'add buses external work=1ms label="Bus tracker"',
    "wire riders lb",
    "wire lb registry refresh=0s",
    "wire lb api",
    "wire api buses",
  ],
  duration: 70,
  events: [
    { at: 40, type: "set", setting: "riders.rate", value: "2600" },
    { at: 62, type: "crash", victim: { instanceOf: "api" } },
    { at: 64, type: "crash", victim: { instanceOf: "registry" } },
  ],
  routes: [["lb", "api", "buses"]],
  keepsWires: [["lb", "registry"]],
  forbids: { all: "You can’t add components in this challenge." },
  goals: [
    {
      measure: "error-rate",
      label: "99% of requests succeed within 1 s",
      atMost: 0.01,
      within: SECOND,
      why: "A balancer that asks the registry before every call fails when the registry does. The registry also keeps listing a crashed instance until its lease expires.",
      lesson: "microservices",
    },
    {
      measure: "latency-p99",
      label: "p99 latency is at most 200 ms",
      atMost: 200,
      why: "Traffic keeps rising while a new instance boots, so autoscaling has to start long before the running instances are full.",
      lesson: "load-balancing",
    },
  ],
  budget: 7,
  hints: [
    "Five instances sit idle for most of the night. Turn on autoscaling, and lower the number of instances, which becomes the minimum.",
    "If you wait until the instances are 90% busy, the new ones are ready too late.",
    "The balancer doesn’t need to ask the registry before every call. It can keep the last answer.",
    "Scale at 50% with a minimum of two instances. Refresh the registry’s answer every second, and give the balancer’s wire to the service one retry.",
  ],
};
