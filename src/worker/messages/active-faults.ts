/** Describes the faults that are currently in effect, such as `n3 is down`. */
import { listOf } from "../../sim/text/plural.ts";
import type { LabGuide } from "../../sdk/teaching/lab-guide.ts";
import type { RunSnapshot } from "./activity.ts";
import type { NodeFrame } from "./frame.ts";
import type { Wording } from "./level.ts";

export interface ActiveFault {
  readonly type: "crash" | "network" | "other";
  /** A short description that can serve as a headline, such as `n3 is down`. It has no final period. */
  readonly summary: string;
  /** A full sentence with more detail. Omitted if the summary says it all. */
  readonly detail?: string;
}

/** The most node names to list in full. A longer list ends with a count, such as `and 7 others`. */
const MAX_NAMES = 5;

/** Joins names with the serial comma: `n1, n2, and n3`. */
export function listNames(names: readonly string[], word?: "and" | "or"): string {
  return listOf(
    names.length > MAX_NAMES ? [...names.slice(0, 3), `${names.length - 3} others`] : names,
    word,
  );
}

/** Returns the active faults, the most drastic first. */
export function activeFaults(
  run: RunSnapshot,
  { clocksStartSkewed }: LabGuide,
  wording: Wording,
): readonly ActiveFault[] {
  const eli5 = wording === "eli5";
  const nodesThatAre = (
    type: ActiveFault["type"],
    state: string,
    test: (node: NodeFrame) => boolean,
  ): ActiveFault[] => {
    const ids = [...run.nodes.values()].filter(test).map(({ id }) => id);
    const summary = `${listNames(ids)} ${ids.length === 1 ? "is" : "are"} ${state}`;
    return ids.length === 0 ? [] : [{ type, summary }];
  };
  return [
    ...partition(run, eli5),
    ...nodesThatAre("crash", eli5 ? "asleep" : "down", ({ status }) => status === "crashed"),
    ...cutLinks(run, eli5),
    ...nodesThatAre("crash", eli5 ? "frozen" : "paused", ({ status }) => status === "paused"),
    ...nodesThatAre("other", eli5 ? "cheating" : "Byzantine", ({ traitor }) => traitor !== null),
    ...nodesThatAre("other", "slow", ({ slow }) => slow > 0),
    ...nodesThatAre(
      "other",
      eli5 ? "looking at the wrong time" : "using an inaccurate clock",
      ({ clock }) =>
        clock.rate !== 1_000_000 ||
        (clock.local !== clock.since && !(clocksStartSkewed && clock.since === 0)),
    ),
    ...degradedLinks(run, eli5),
  ];
}

function partition({ network }: RunSnapshot, eli5: boolean): ActiveFault[] {
  if (!network.partition) return [];
  const sides = network.partition.map((ids, i) => listNames(ids, i === 0 ? "and" : "or"));
  const summary = eli5 ? "The network is split" : "The network is partitioned";
  const detail =
    sides.length === 2
      ? `${sides[0]} can’t ${eli5 ? "talk to" : "reach"} ${sides[1]}.`
      : `${summary} into ${sides.length} groups that can’t reach each other.`;
  return [{ type: "network", summary, detail }];
}

/** Describes the links that were cut individually, as opposed to those that cross a partition. */
function cutLinks({ network }: RunSnapshot, eli5: boolean): ActiveFault[] {
  const side = new Map(network.partition?.flatMap((ids, i) => ids.map((id) => [id, i] as const)));
  const cuts = network.cut.filter(
    ({ from, to }) => !side.has(from) || !side.has(to) || side.get(from) === side.get(to),
  );
  const links = new Set(cuts.map(({ from, to }) => [from, to].toSorted().join()));
  const [first] = cuts;
  if (!first) return [];
  const link = eli5 ? "line" : "link";
  const summary =
    links.size > 1
      ? `${links.size} ${link}s are cut`
      : cuts.length === 1
        ? `${first.to} can’t hear ${first.from}`
        : `The ${link} between ${first.from} and ${first.to} is cut`;
  return [{ type: "network", summary }];
}

function degradedLinks({ network }: RunSnapshot, eli5: boolean): ActiveFault[] {
  const changed = network.conditions.flatMap(({ usual, ...now }) =>
    usual ? [{ usual, now }] : [],
  );
  const conditions = [
    [network.holdAll || network.held.length > 0, "Messages wait until you deliver them"],
    [network.holdTimers, "Timers wait until you fire them"],
    [
      changed.some(({ now, usual }) => now.loss > usual.loss),
      eli5 ? "Some messages get lost" : "The network is dropping some messages",
    ],
    [
      changed.some(({ now, usual }) => now.duplication > usual.duplication),
      "Some messages arrive twice",
    ],
  ] as const;
  return conditions.flatMap(([holds, summary]) => (holds ? [{ type: "other", summary }] : []));
}
