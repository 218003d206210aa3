/** The text that this protocol shows to learners. */
import { formatSeconds, formatSpan, plural, type LogEvents, type Micros, type NodeId } from "#sdk";
import type { News } from "./messages.ts";

// Each note as a sentence: to a child (neighbours who telephone each other), and to an expert with its source.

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

// What each promise is called, and what is said when it is broken.

export const invariantInfo = {
  everyoneHears: {
    id: "everyone-hears",
    title: "Every update reaches every site",
    eli5: "Everybody who is there and can be reached hears the news in the end.",
    source: "Demers et al. 1987 §1.5",
  },
  nothingForgotten: {
    id: "nothing-forgotten",
    title: "Durability",
    eli5: "News that somebody has heard is never forgotten by all.",
    source: "as a database promises; Demers et al. 1987 §1.2 keep queues of mail in stable storage",
  },
};

export const verdicts = {
  notHeard: (missing: number, backed: boolean, time: Micros, origin: string, waited: Micros) => ({
    eli5: `Nobody tells the news any more, and ${plural(missing, "{n} neighbour has", "{n} neighbours have")} not heard it.`,
    expert: backed
      ? `At ${formatSeconds(time)} ${plural(missing, "{n} site still lacks", "{n} sites still lack")} the update of ${origin}, ${formatSpan(waited)} after the last trouble.`
      : plural(
          missing,
          `At ${formatSeconds(time)} no site is infective and no rumour is on its way, but {n} site lacks the update of ${origin}. Without anti-entropy it never learns of it.`,
          `At ${formatSeconds(time)} no site is infective and no rumour is on its way, but {n} sites lack the update of ${origin}. Without anti-entropy they never learn of it.`,
        ),
  }),
  forgotten: (origin: string) => ({
    eli5: `${origin} had news, and now nobody knows it any more.`,
    expert: `The update of ${origin} is in no memory, on no disk and on no link: it is lost with all who knew it.`,
  }),
};

/** What the inspector’s rows are for, by their names. */
export const help = {
  interest:
    "An infective member tells its news until enough contacts have counted: those in vain, or all of them where it is blind.",
  news: "The newest update it knows: the origin’s number, its name, and its clock. The larger timestamp counts. On disk, while rule “stable storage” is on.",
};
