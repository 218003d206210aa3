/** The text that this protocol shows to learners. */
import { formatSeconds, formatSpan, plural, type LogEvents, type Micros, type NodeId } from "#sdk";
import type { News } from "./messages.ts";

type Numbered = Pick<News, "number">;
type Identified = Pick<News, "number" | "origin">;
type Arrival = Identified & { readonly from: NodeId };

const CITIES = "Oslo Rome Lima Bern Kyiv Riga Doha Nice Bali Fiji".split(" ");

/** Returns the word that stands for an update's value. The protocol compares only timestamps, so messages omit it. */
export function valueOf({ number, origin }: Identified): string {
  return CITIES[(3 * (number - 1) + Number(origin.slice(1)) - 1) % CITIES.length]!;
}

// Log events. In the child's version, classmates call each other with news.

export const logEvents = {
  news: (node, { number }: Numbered) => ({
    eli5: `${node} has news and is about to start calling!`,
    expert: `${node} writes ${valueOf({ number, origin: node })} and will start spreading it in the next round.`,
    source: "Demers et al. 1987 §1.4",
    weight: "turn",
  }),
  heard: (node, arrival: Arrival) => ({
    eli5: `${node} hears the news from ${arrival.from}.`,
    expert: `${node} gets ${valueOf(arrival)} from ${arrival.from} and becomes infective.`,
    source: "Demers et al. 1987 §1.4",
    weight: "detail",
  }),
  "caught-up": (node, arrival: Arrival) => ({
    eli5: `${node} missed the news, but finds out by comparing notes with ${arrival.from}.`,
    expert: `${node} gets ${valueOf(arrival)} through anti-entropy with ${arrival.from} and starts spreading it.`,
    source: "Demers et al. 1987 §1.5",
  }),
  "lost-interest": (node, { how, k }: Numbered & Readonly<Record<"how" | "k", string>>) => ({
    eli5: `${node} decides that it’s old news and stops calling.`,
    expert: `${node} stops spreading the update (${how}, k = ${k}).`,
    source: "Demers et al. 1987 §1.4",
    weight: "detail",
  }),
  "woke-knowing": (node, { number }: Numbered) => ({
    eli5: `${node} wakes up and finds the news in a notebook.`,
    expert: `${node} restarts with update ${number} on disk, but it doesn’t resume spreading it.`,
    source: "Demers et al. 1987 §1.2",
  }),
} satisfies LogEvents;

// The invariants and their violations.

export const invariantInfo = {
  everyoneHears: {
    id: "everyone-hears",
    title: "Every update reaches every node",
    eli5: "Everyone who’s awake and has a working phone hears the news sooner or later.",
    source: "Demers et al. 1987 §1.5",
  },
  nothingForgotten: {
    id: "nothing-forgotten",
    title: "Durability: the update survives on a disk",
    eli5: "Once there’s news, someone always remembers it.",
    source: "Demers et al. 1987 §1.2, which keeps mail queues in stable storage",
  },
};

export const verdicts = {
  notHeard(missing: number, antiEntropy: boolean, time: Micros, origin: string, waited: Micros) {
    const lack = `${plural(missing, "{n} node still lacks", "{n} nodes still lack")} the update from ${origin}`;
    return {
      eli5: `The calls have stopped, and ${plural(missing, "{n} kid", "{n} kids")} never heard the news.`,
      expert: antiEntropy
        ? `At ${formatSeconds(time)}, ${lack}, ${formatSpan(waited)} after the last fault.`
        : `At ${formatSeconds(time)}, the rumor has died out, but ${lack}. Without anti-entropy, nothing will deliver it.`,
    };
  },
  forgotten: (origin: string) => ({
    eli5: `${origin} had news, but now no one remembers it.`,
    expert: `The update from ${origin} is lost. It isn’t in any node’s memory, on any disk, or in flight.`,
  }),
};

/** Help for the inspector's rows, by name. */
export const help = {
  stops:
    "When this node will stop spreading its update. With feedback, only wasted contacts count. With a blind rule, they all do.",
  update:
    "The newest update that this node has, with its origin and timestamp. It’s saved to disk if stable storage is on.",
};
