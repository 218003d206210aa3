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

/** A read is the reason for a write only if the write follows it within this many µs. */
const RECENT = 1_000_000;

/** Describes a write, along with the day that its author just read, because the write depends on that day. */
function describeWrite(write: Request, before: Request | undefined): string {
  const isAfterRead =
    before?.f === "read" &&
    before.key === "x" &&
    before.answeredAt !== undefined &&
    write.sentAt! - before.answeredAt < RECENT;
  const words = write.to === null ? `Saving ${write.value}…` : `Saved ${write.value}`;
  return isAfterRead ? `Read ${before.value}.\n${words}` : words;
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
    const news = isVan ? "I want the van…" : describeWrite(last, own.at(-2));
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
  if (f === "write") return { text: describeWrite(last, own.at(-2)), ...FINE };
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
  // No one is attached to the day that only sets the scene.
  const days = requests.filter((one) => one.key === "x" && one.from > 0);
  const wanted = days.findLast((one) => one.client === client && one.f === "write")?.value;
  if (wanted && wanted !== value) {
    const latest = [...new Map(days.map((one) => [one.client, one])).values()];
    return latest.length > 1 && latest.every((one) => one.f === "read" && one.value === value)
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
export const WAIT_LIMIT = 300_000;

/** Makes a reaction say how long the latest request took, in the final challenge's round about the menu. */
export function withWait(
  reaction: Reaction | null,
  client: string,
  requests: readonly Request[],
): Reaction | null {
  const last = requests.findLast((one) => one.client === client);
  if (!reaction || last?.key !== "y" || last.answeredAt === undefined) return reaction;
  const wait = last.answeredAt - last.sentAt!;
  return {
    text: `${last.f === "read" ? "Read" : "Saved"} ${last.value}\nin ${(wait / 1_000_000).toFixed(2)} s`,
    ...(wait > WAIT_LIMIT ? BEHIND : FINE),
  };
}
