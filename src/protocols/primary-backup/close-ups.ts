/** A close-up of how safe each photo is. */
import {
  defineChecks,
  formatValue,
  nodeSelectors,
  plural,
  valueColor,
  type Card,
  type NodeId,
  type Outcome,
  type World,
} from "#sdk";
import type { ReplicationMessage } from "./messages.ts";
import { logOf, SERVER } from "./selectors.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, ReplicationMessage>();
const servers = nodeSelectors(SERVER);

const EMBLEMS = new Map([
  ["Puppy", "dog-face"],
  ["Wedding", "woman-with-veil"],
  ["Beach", "beach-with-umbrella"],
  ["Cake", "birthday-cake"],
]);
const emblemOf = (photo: string) => EMBLEMS.get(photo) ?? "framed-picture";

/** The most photos that a close-up has room for. */
const MAX_SHOWN = 3;

interface Request {
  readonly client: NodeId;
  readonly op: number;
}

const holdersOf = (world: World, { client, op }: Request) =>
  servers
    .all(world)
    .filter((node) => logOf(node).findLast((entry) => entry.client === client && entry.op === op));

interface Upload extends Request {
  readonly photo: string;
  readonly outcome: Outcome | null;
}

function verdictOf({ outcome }: Upload, stored: number, reachable: number): Card {
  if (outcome !== "ok") return { state: "open", stamp: outcome === null ? "saving" : "not saved" };
  if (stored === 0) return { state: "gone", severity: "bad", stamp: "lost" };
  if (reachable === 0) return { severity: "bad", stamp: "stranded" };
  const stamp = plural(reachable, "{n} copy", "{n} copies");
  return { severity: reachable === 1 ? "warning" : "good", stamp };
}

/** Shows the latest uploads, each with the servers whose logs hold it. A crashed server is struck through. */
export const uploads = defineMetric<readonly Upload[]>({
  id: "uploads",
  start: () => [],
  on: {
    call(all, { node: client, data: { op, operation } }) {
      if (operation.f !== "write") return all;
      const upload = { client, op, photo: formatValue(operation.value), outcome: null };
      return [...all, upload].slice(-MAX_SHOWN);
    },
    return: (all, { node, data: { op, outcome } }) =>
      all.map((one) => (one.client === node && one.op === op ? { ...one, outcome } : one)),
  },
  read: () => [],
  figure(all, world) {
    const cards = all.map((upload): Card => {
      const holders = holdersOf(world, upload);
      const running = holders.filter(({ status }) => status !== "crashed");
      const epoch = valueColor(upload.photo);
      return {
        title: upload.photo,
        emblem: emblemOf(upload.photo),
        epoch,
        tokens: servers.all(world).map((node) => ({
          text: node.spec.id,
          ...(running.includes(node)
            ? { epoch }
            : { state: holders.includes(node) ? "gone" : "open" }),
        })),
        ...verdictOf(upload, holders.length, running.length),
      };
    });
    return { type: "cards", title: "Who has each photo?", rows: [{ cards }] };
  },
});
