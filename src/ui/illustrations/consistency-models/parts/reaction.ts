/** Works out what a guest says and feels, from the requests so far. */
import type { Request } from "../../../../lessons/consistency-models/requests.ts";
import type { Hue, Mood } from "../../kit/index.ts";
import { NOTHING } from "./explain.ts";

interface Reaction {
  readonly text: string;
  readonly mood: Mood;
  readonly hue?: Hue;
  readonly hasFork?: true;
}

const HURT = { mood: "sad", hue: "bad" } as const;
const BEHIND = { mood: "worried", hue: "warning" } as const;
const FINE = { mood: "happy", hue: "good" } as const;

/** Returns the clients who found the van unclaimed. */
export const driversIn = (requests: readonly Request[]): readonly string[] => [
  ...new Set(
    requests.filter(({ f, value }) => f === "read" && value === "No").map(({ client }) => client),
  ),
];

/** Returns whether one client drives the van, and another one knows that it's taken. */
export const isVanSettled = (requests: readonly Request[]): boolean =>
  driversIn(requests).length === 1 &&
  requests.some(({ f, value }) => f === "read" && value === "Yes");

/** Returns whether the writes, in the order that they were sent, ever added up to this plan. */
function hasExisted(requests: readonly Request[], day: string, food: string): boolean {
  const plan: Record<string, string | null> = { x: NOTHING, y: NOTHING };
  return requests.some(({ f, key, value }) => {
    if (f === "write") plan[key] = value;
    return plan["x"] === day && plan["y"] === food;
  });
}

/** Returns a client's reaction to its latest request, or null if it has nothing to say. */
export function reactionOf(
  client: string,
  requests: readonly Request[],
  isStale: boolean,
): Reaction | null {
  const own = requests.filter((one) => one.client === client);
  const last = own.at(-1);
  if (!last) return null;
  const { f, key, value } = last;
  const isVan = key === "bob" || key === "carol";
  if (last.hasFailed) return { text: "No answer!", ...HURT };
  if (last.to === null) {
    const question = isVan ? "Is the van taken?" : key === "x" ? "Which day?" : "Any food?";
    const news = isVan ? "I want the van…" : `Saving ${value}…`;
    return { text: f === "read" ? question : news, mood: "neutral" };
  }
  if (isVan) {
    if (f === "write") return value === "No" ? null : { text: "Claimed!", ...FINE };
    if (value === "Yes")
      return {
        text: "Taken? I’ll\nwalk, then.",
        ...(isVanSettled(requests) ? FINE : { mood: "neutral" }),
      };
    return driversIn(requests).length > 1
      ? { text: "But it said\nit was free!", ...HURT }
      : { text: "It’s free.\nI’ll drive!", ...FINE };
  }
  // The first write only sets the scene, so its bubble goes away once the story starts.
  if (f === "write" && last === requests[0] && requests.length > 1) return null;
  if (f === "write") return { text: `Saved ${value}`, ...FINE };
  if (key !== "x")
    return { text: value === NOTHING ? "No food yet" : `${value}!`, mood: "neutral" };
  const food = own.findLast((one) => one.f === "read" && one.key === "y")?.value;
  if (food) {
    if (!hasExisted(requests, value!, food))
      return { text: `${food} on ${value}?\nWhere is it?`, hasFork: true, ...HURT };
    const plan = `${value}, ${food === NOTHING ? "no food" : food}`;
    return isStale
      ? { text: `${plan}\n(old plan)`, mood: "neutral", hue: "warning" }
      : { text: `${plan}!`, ...FINE };
  }
  const wanted = own.findLast((one) => one.f === "write" && one.key === "x")?.value;
  if (wanted && wanted !== value) {
    const other = requests.findLast((one) => one.client !== client && one.key === "x");
    return other?.f === "read" && other.value === value
      ? { text: `Oh, fine.\n${value} it is.`, mood: "neutral" }
      : { text: `${value}? But I\nsaid ${wanted}!`, ...HURT };
  }
  return isStale
    ? { text: `It’s on ${value}!\n(stale)`, mood: "worried", hue: "bad" }
    : { text: `It’s on ${value}!`, ...FINE };
}

/** Returns whether the latest request was a second look at the day, which corrected the client's first one. */
export function isSecondLook(requests: readonly Request[]): boolean {
  const [before, last] = requests.slice(-2);
  return (
    last !== undefined &&
    [before!, last].every(
      ({ client, f, key, to }) =>
        client === last.client && f === "read" && key === "x" && to !== null,
    ) &&
    before!.value !== last.value
  );
}

/** Groups the guests by the day that each last read or saved. The result is empty unless the latest request read the day. */
export function turnoutOf(requests: readonly Request[]): ReadonlyMap<string, readonly string[]> {
  const turnout = new Map<string, readonly string[]>();
  const last = requests.at(-1);
  if (last?.f !== "read" || last.key !== "x") return turnout;
  if (requests.some(({ to, hasFailed }) => to === null || hasFailed)) return turnout;
  const days = new Map(
    requests.filter(({ key }) => key === "x").map(({ client, value }) => [client, value] as const),
  );
  for (const [client, day] of days)
    if (day !== null) turnout.set(day, [...(turnout.get(day) ?? []), client]);
  return turnout;
}

/** The longest average wait that the final challenge allows, in µs. */
const SLOW_READ = 300_000;

/** Makes a reaction say how long the latest request took, in the final challenge's round about the menu. */
export function withWait(
  reaction: Reaction | null,
  client: string,
  requests: readonly Request[],
): Reaction | null {
  const last = requests.findLast((one) => one.client === client);
  const isMenu = requests.some(({ value }) => value === "Pie");
  if (!reaction || !isMenu || last?.key !== "y" || last.answeredAt === undefined) return reaction;
  const wait = last.answeredAt - last.sentAt!;
  return {
    text: `${last.f === "read" ? "Read" : "Saved"} ${last.value}\nin ${(wait / 1_000_000).toFixed(2)} s`,
    ...(wait > SLOW_READ ? BEHIND : FINE),
  };
}
