/** Each note as a sentence: to a child (neighbours who telephone each other), and to an expert with its source. */
import type { NodeId } from "../../../kernel/behavior.ts";
import type { LogEvents } from "../../notes.ts";
import type { News } from "../messages.ts";

type Numbered = Pick<News, "number">;
type Received = Pick<News, "number" | "origin"> & { readonly from: NodeId };

export const logEvents = {
  news: (n, { number }: Numbered) => ({
    eli5: `${n} has news! At the next tick of the clock the first calls are made.`,
    expert: `An update is made at ${n}, number ${number}. The site is infective; it tells from its next round on.`,
    source: "Demers et al. 1987 §1.4",
    weight: "turn",
  }),
  heard: (n, { from, number, origin }: Received) => ({
    eli5: `${n} hears the news from ${from}.`,
    expert: `${n} takes in update ${number} of ${origin} from ${from} and is infective.`,
    source: "Demers et al. 1987 §1.4",
    weight: "detail",
  }),
  "caught-up": (n, { from, number }: Received) => ({
    eli5: `${n} had missed the news. Comparing notes with ${from} at night brings it, and ${n} starts calling others.`,
    expert: `Anti-entropy with ${from} finds that ${n} lacks update ${number}; it is a hot rumour again.`,
    source: "Demers et al. 1987 §1.5",
  }),
  "lost-interest": (n, { number, how, k }: Numbered & Readonly<Record<"how" | "k", string>>) => ({
    eli5: `${n} has heard “I know that already” often enough, and tells it no more.`,
    expert: `${n} is removed: interest in update ${number} is lost by ${how} with k = ${k}.`,
    source: "Demers et al. 1987 §1.4",
    weight: "detail",
  }),
  "woke-knowing": (n, { number }: Numbered) => ({
    eli5: `${n} is back and reads the news in the diary.`,
    expert: `${n} restarts with update ${number} on its disk, removed: that it was a hot rumour only its memory knew.`,
    source: "Demers et al. 1987 §1.2",
  }),
} satisfies LogEvents;
