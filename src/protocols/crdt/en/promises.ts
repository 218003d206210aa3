/** What each promise is called, and what is said when it is broken. */

export const invariantInfo = {
  strongConvergence: {
    id: "strong-convergence",
    title: "Strong convergence",
    eli5: "Who has heard of the same changes shows the same, no matter in which order.",
    source: "Shapiro et al. 2011, Strong Eventual Consistency",
  },
  addWins: {
    id: "add-wins",
    title: "Add wins",
    eli5: "What somebody has put in stays until somebody who saw it there takes it out.",
    source: "Shapiro et al. 2011, specification 15; Bieniusa et al. 2012",
  },
  countedOnce: {
    id: "counted-once",
    title: "Every update counts once",
    eli5: "A counter shows how often people have counted: nothing is lost, nothing counts twice.",
    source: "Shapiro et al. 2011, specifications 5 to 7; Burckhardt et al. 2014",
  },
  neverBelowZero: {
    id: "never-below-zero",
    title: "Never below zero",
    eli5: "Nobody sells what has been sold already.",
    source: "Bailis et al. 2014: invariants that need coordination",
  },
  causalDelivery: {
    id: "causal-delivery",
    title: "Causal delivery",
    eli5: "Nobody hears an answer before the question.",
    source: "Birman et al. 1991; Shapiro et al. 2011: operation-based objects",
  },
};

export const verdicts = {
  diverged: (
    isSame: boolean,
    second: string,
    object: string,
    was: string,
    is: string,
    first: string,
    seen: string,
  ) => ({
    eli5: isSame
      ? `${second} showed ${object} = “${was}” and now shows “${is}”, although it has heard of nothing new.`
      : `${first} and ${second} have heard of the same changes, and yet one shows ${object} = “${was}” and the other “${is}”.`,
    expert: `Having seen the updates ${seen}, ${first} answers ${object} = “${was}” and ${second} answers “${is}”.`,
  }),
  addLost: (
    add: { origin: string; asked: string },
    element: string,
    key: string,
    id: string,
    update: string,
  ) => ({
    eli5: `${add.origin} has put ${element} into ${key}, and nobody who saw it there has taken it out. Yet it is gone at ${id}.`,
    expert: `${id} lacks ${element} in ${key}, although it has seen ${update} (${add.asked}) and no remove that had seen ${update}.`,
  }),
  removeLost: (key: string, element: string, id: string) => ({
    eli5: `All that was ever put into ${key} of ${element} was taken out again, and yet ${id} shows it.`,
    expert: `${id} has ${element} in ${key}, although every add of it that ${id} has seen was seen by a remove that ${id} has seen too.`,
  }),
  miscounted: (id: string, key: string, value: string, sum: number, seen: string) => ({
    eli5: `${id} shows ${key} = ${value}, but what people have counted comes to ${sum}.`,
    expert: `${id} answers ${key} = ${value}; the updates that it has seen, ${seen}, come to ${sum}.`,
  }),
  belowZero: (id: string, key: string, value: string) => ({
    eli5: `${id} shows ${key} = ${value}: more was taken than was there.`,
    expert: `${id} answers ${key} = ${value}. Each decrement was done where it was asked for, and nobody else was asked.`,
  }),
  effectBeforeCause: (
    id: string,
    early: { asked: string; origin: string },
    update: string,
    seen: string,
    causes: string,
  ) => ({
    eli5: `${id} has heard of ${early.asked} of ${early.origin}, but not of all that ${early.origin} had heard of before.`,
    expert: `${update} has taken effect at ${id}, which has seen ${seen}; its causes are ${causes}.`,
  }),
};
