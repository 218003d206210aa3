/** Close-ups that sort the members of a small cluster by their state, or by the update that they have. */
import {
  defineChecks,
  figureMetric,
  plural,
  ruleOn,
  SECOND,
  valueColor,
  type Card,
  type NodeState,
  type World,
} from "#sdk";
import { isSame, type News } from "./messages.ts";
import { isInfective, newsOf } from "./selectors.ts";
import { ANTI_ENTROPY, limitIn } from "./state.ts";
import { valueOf, type logEvents } from "./text.ts";

/** Each member's profile picture, in the order of the IDs. */
export const AVATARS = [
  "woman-red-hair-light",
  "man-beard-medium-dark",
  "woman-dark",
  "man-medium",
  "woman-blonde-hair-light",
  "man-red-hair-light",
  "girl-medium",
  "old-man-medium-light",
  "person-medium-light",
  "man-bald-dark",
  "woman-with-headscarf-medium",
  "man-blonde-hair-medium-light",
  "old-woman-medium-dark",
  "girl-light",
  "woman-white-hair-medium",
  "boy-dark",
  "woman-medium-dark",
  "boy-light",
  "woman-medium-light",
  "man-wearing-turban-medium",
];

/** A group of at most this many is listed by name. */
const MAX_NAMED = 3;

function groupCard(title: string, group: readonly NodeState[]): Card {
  const isNamed = group.length <= MAX_NAMED;
  return {
    title,
    value: String(group.length),
    tokens: group.map(({ index, spec }) => ({
      emblem: AVATARS[index]!,
      ...(isNamed && { text: spec.id }),
    })),
    tokensPerLine: isNamed ? 1 : Math.ceil(group.length / 4),
    ...(group.length === 0 && { state: "idle" }),
  };
}

const runningIn = ({ nodes }: World) => nodes.filter(({ status }) => status !== "crashed");

/** Returns the conclusion if some members lack the update and nothing will bring it to them. */
function missed(world: World): { below: string; severity?: "bad" } {
  const running = runningIn(world);
  const lacking = running.filter(({ state }) => !newsOf(state)).length;
  const isDead = lacking < running.length && !running.some(({ state }) => isInfective(state));
  if (lacking === 0 || !isDead || ruleOn(world.settings, ANTI_ENTROPY)) return { below: "" };
  const below = plural(lacking, "{n} fan misses the show.", "{n} fans miss the show.");
  return { below, severity: "bad" };
}

/** Shows who is susceptible, infective, and removed. */
export const states = figureMetric("states", (world) => {
  if (world.nodes.length > AVATARS.length) return null;
  const cardOf = (state: string) =>
    groupCard(
      state,
      runningIn(world).filter(({ stateName }) => stateName === state),
    );
  const conclusion = missed(world);
  const cards: Card[] = [
    { ...cardOf("susceptible"), ...(conclusion.severity && { severity: "bad" }) },
    { ...cardOf("infective"), tone: "candidate", link: { sign: "to" } },
  ];
  if (limitIn(world.settings) !== null)
    cards.push({ ...cardOf("removed"), tone: "follower", link: { sign: "to" } });
  return { type: "cards", title: "The life of a rumor", rows: [{ cards }], ...conclusion };
});

/** Shows who has no update, and who has each one. Competing updates are sorted by their timestamps. */
export const cities = figureMetric("cities", (world) => {
  if (world.nodes.length > AVATARS.length) return null;
  const running = runningIn(world);
  const informed = running
    .filter(({ state }) => newsOf(state))
    .toSorted((a, b) => newsOf(a.state)!.at - newsOf(b.state)!.at);
  const cityOf = ({ state }: NodeState) => valueOf(newsOf(state)!);
  const byCity = new Map(
    informed.map(cityOf).map((city) => [city, informed.filter((one) => cityOf(one) === city)]),
  );
  const updates = [...byCity].slice(-2).map(([city, group], i): Card => {
    const written = (newsOf(group[0]!.state)!.at / SECOND).toFixed(1);
    return {
      ...groupCard(city, group),
      epoch: valueColor(city),
      ...(byCity.size === 1 && { link: { sign: "to" } }),
      ...(i > 0 && { link: { sign: "vs." } }),
      ...(byCity.size > 1 && { fields: [{ label: "written", text: `${written} s` }] }),
    };
  });
  const lacking = running.filter(({ state }) => !newsOf(state));
  const conclusion = missed(world);
  const lost: Card = {
    ...groupCard("Wrong city", lacking),
    ...(lacking.length > 0 && { severity: conclusion.severity ?? "warning" }),
  };
  // Two updates take up all of the room.
  const cards = updates.length > 1 ? updates : [lost, ...updates];
  if (updates.length > 1 && lacking.length > 0)
    conclusion.below ||= `No news yet: ${lacking.length}`;
  return { type: "cards", title: "Where is everyone going?", rows: [{ cards }], ...conclusion };
});

/** The most updates that fit side by side on a phone. */
const MAX_UPDATES = 3;

/** Shows the latest updates in the order of their timestamps, with how many members have each one. */
export const announcements = defineChecks<typeof logEvents>().defineMetric<readonly News[]>({
  id: "announcements",
  current: true,
  start: () => [],
  on: {
    log: {
      news: (all, _, { node }, world) =>
        [...all, newsOf(world.node(node).state)!].slice(-MAX_UPDATES),
    },
  },
  read: () => [],
  figure(all, world) {
    if (all.length === 0 || world.nodes.length > AVATARS.length) return null;
    const cards = all
      .toSorted((a, b) => a.at - b.at)
      .map((news, i): Card => ({
        title: valueOf(news),
        epoch: valueColor(valueOf(news)),
        emblem: AVATARS[world.node(news.origin).index]!,
        value: `${(news.at / SECOND).toFixed(1)} s`,
        meter: {
          value: runningIn(world).filter(({ state }) => isSame(newsOf(state), news)).length,
          max: world.nodes.length,
        },
        ...(i > 0 && { link: { sign: "<" } }),
        ...(i === all.length - 1 && { severity: "good", stamp: "latest" }),
      }));
    return {
      type: "cards",
      title: "When was it written, and how far has it spread?",
      rows: [{ cards }],
    };
  },
});
