/** What each promise is called, and what is said when it is broken. */
import { formatSpan, formatSeconds, type Micros } from "../../../kernel/time.ts";
import { plural } from "../../../text/plural.ts";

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
