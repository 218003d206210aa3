/** The variant with three brokers: one replicated partition, its controller, and one consumer without a group. */
import { clientTimers, MILLISECOND, SECOND, uniformMs, type LessonVariant } from "#sdk";
import { copies } from "../../protocols/in-sync-replicas/copies.ts";
import { controllerNode } from "../../protocols/in-sync-replicas/controller.ts";
import { monitors } from "../../protocols/in-sync-replicas/invariants.ts";
import { CONTROLLER, REPLICA } from "../../protocols/in-sync-replicas/messages.ts";
import { replication } from "../../protocols/in-sync-replicas/metrics.ts";
import { readerNode } from "../../protocols/in-sync-replicas/reader.ts";
import { replicaNode } from "../../protocols/in-sync-replicas/replica.ts";
import { legend, renderers } from "../../protocols/in-sync-replicas/view.ts";
import { BROKER } from "../../protocols/publish-subscribe/messages.ts";
import { shopOf } from "./producer.ts";
import { replicatedLab } from "./replicated-lab.ts";
import { childNames, names } from "./text.ts";

const ITEMS = ["Book", "Bike", "Kite", "Drum", "Lamp", "Tent", "Ball"];
const latency = uniformMs(80, 120);

// The lab hides suggestions that name a missing node, and “Broker 1” contains the single broker's name.
const sharedNames = Object.fromEntries(Object.entries(names).filter(([id]) => id !== BROKER));

export const replicated: LessonVariant = {
  nodes: [
    ...["b1", "b2", "b3"].map((id) => ({ id, kind: REPLICA, behavior: replicaNode })),
    { id: CONTROLLER, kind: CONTROLLER, behavior: controllerNode },
    // Maya's app is the producer. It keeps trying for long enough to outlast a failover.
    shopOf({ servers: REPLICA, timeout: 10 * SECOND, retry: 500 * MILLISECOND }, ITEMS),
    { id: "c1", kind: "reader", behavior: readerNode },
  ],
  links: (from, to) => (from.kind === REPLICA || to.kind === REPLICA ? { latency } : null),
  monitors,
  metrics: [replication, copies],
  timers: [...clientTimers, "heartbeat", "sessionTimeout", "isrCheck", "fetchRetry"],
  renderers,
  legend,
  keys: ITEMS,
  names: { ...sharedNames, shop: "Maya", c1: "Warehouse" },
  childNames: { ...childNames, shop: "Mia" },
  childFaces: { girl: ["Mia"] },
  lab: replicatedLab,
  layout: {
    shop: { x: 0.08, y: 0.14 },
    b1: { x: 0.5, y: 0.14 },
    c1: { x: 0.92, y: 0.14 },
    b2: { x: 0.16, y: 0.62 },
    b3: { x: 0.84, y: 0.62 },
    controller: { x: 0.5, y: 0.9 },
  },
  portrait: {
    shop: { x: 0.12, y: 0.06 },
    c1: { x: 0.88, y: 0.06 },
    b1: { x: 0.5, y: 0.34 },
    b2: { x: 0.2, y: 0.62 },
    b3: { x: 0.8, y: 0.62 },
    controller: { x: 0.5, y: 0.94 },
  },
};
