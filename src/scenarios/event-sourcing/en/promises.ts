/** What each promise is called, and what is said when it is broken. */
import { formatMoney } from "../account.ts";
import { EXPECTED, FOWLER, OUTBOX } from "./notes.ts";

export const invariantInfo = {
  projectionIsFold: {
    id: "projection-is-fold",
    title: "The projection equals a fold over the log, up to its version",
    eli5: "The blackboard may be late, but it is never wrong.",
    source: FOWLER,
  },
  noLostUpdate: {
    id: "no-lost-update",
    title: "No lost update: each event was decided on all events before it",
    eli5: "Nobody writes in the book without having read all of it.",
    source: EXPECTED,
  },
  savedIsPublished: {
    id: "saved-is-published",
    title: "Every saved event is in the queue, or on its way there",
    eli5: "The blackboard hears of every line in the book.",
    source: OUTBOX,
  },
};

export const verdicts = {
  unsaved: (version: number) => ({
    eli5: `The blackboard counts a line ${version} that is not in the book.`,
    expert: `The projection has applied v${version}, which is not in the log.`,
  }),
  differs: (version: number, shown: number, fold: number) => ({
    eli5: `The blackboard says ${formatMoney(shown)}, but the book adds up to ${formatMoney(fold)} at that line.`,
    expert: `The projection shows ${formatMoney(shown)} at v${version}, but the log folds to ${formatMoney(fold)} there.`,
  }),
  lostUpdate: (version: number, seen: number, balance: number) => ({
    eli5: `Line ${version} was written by somebody who had read only ${seen} lines. Now there are ${formatMoney(balance)} coins.`,
    expert: `v${version} was decided at v${seen}, without what came in between. The balance is now ${formatMoney(balance)}.`,
  }),
  unpublished: (version: number) => ({
    eli5: `Line ${version} is in the book, and nobody is going to tell the blackboard.`,
    expert: `v${version} is saved, but it is not in the queue and nobody is going to publish it.`,
  }),
};
