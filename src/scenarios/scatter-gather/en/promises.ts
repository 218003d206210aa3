/** What each promise is called, and what is said when it is broken. */

export const invariantInfo = {
  honestResult: {
    id: "honest-result",
    title: "A result has the best hits of as many shards as it says",
    eli5: "You get the best books found, and are told how many shelves were searched.",
    source: "Elasticsearch documentation, Search API",
  },
  bothReplicasAsked: {
    id: "both-replicas-asked",
    title: "No shard is given up before both replicas were asked",
    eli5: "The librarian asks both helpers before she gives up on a shelf.",
    source: "Dean & Barroso 2013, “Hedged requests”",
  },
  everySearchEnds: {
    id: "every-search-ends",
    title: "The root never waits for ever",
    eli5: "The librarian does not wait for ever for a helper.",
    source: "Dean & Barroso 2013, “Good enough”",
  },
};

export const verdicts = {
  miscounted: (said: number, answered: number) => ({
    eli5: `The librarian says that ${said} shelves were searched. But she has heard about only ${answered}.`,
    expert: `The root reports ${said} shards as searched, but has the hits of only ${answered}.`,
  }),
  wrongHits: (right: string) => ({
    eli5: "The librarian has not picked the best books that her helpers found.",
    expert: `The best hits of the searched shards have the scores ${right}. The root has returned others.`,
  }),
  notAsked: (shard: number, replica: string) => ({
    eli5: `The librarian gives up on shelf ${shard}. She never asked ${replica}, who has the same books.`,
    expert: `The result lacks shard ${shard}. ${replica} has a copy of it and was never asked.`,
  }),
  hangs: (shard: number) => ({
    eli5: `The librarian waits for shelf ${shard}, but nobody is searching it. You get no books at all.`,
    expert: `The root waits for shard ${shard} without a deadline, and no answer can come any more.`,
  }),
};
