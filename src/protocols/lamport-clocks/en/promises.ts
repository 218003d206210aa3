/** What each promise is called, and what is said when it is broken. */

export const invariantInfo = {
  clockCondition: {
    id: "clock-condition",
    title: "Clock Condition",
    eli5: "What happens because of something else gets a higher number.",
    source: "Lamport 1978, conditions C1 and C2",
  },
  sameOrder: {
    id: "total-order",
    title: "Total order",
    eli5: "All strings bear the same beads in the same order.",
    source: "Lamport 1978, ordering the events totally; Hadzilacos & Toueg 1993, Total Order",
  },
  causesFirst: {
    id: "causes-first",
    title: "The order extends happened-before",
    eli5: "Who has seen a bead and then makes one of its own, finds its own behind it on the string.",
    source: "Lamport 1978: if a → b then a ⇒ b",
  },
};

export const verdicts = {
  clockWentBack: (node: string, before: number, clock: number) => ({
    eli5: `The slate of ${node} went from ${before} to ${clock}. What happened later has the lower number.`,
    expert: `C1 is broken: two events of ${node}, the earlier stamped ${before}, the later ${clock}.`,
  }),
  receivedBeforeSent: (sent: { by: string; clock: number }, node: string, clock: number) => ({
    eli5: `${sent.by} wrote ${sent.clock} on the letter, and ${node} has written down ${clock} for its arrival: it came before it was sent!`,
    expert: `C2 is broken: ${sent.by} sent at C = ${sent.clock}, and ${node} received at C = ${clock}. The effect is stamped before its cause.`,
  }),
  differentOrder: (place: number, one: string, first: string, other: string, second: string) => ({
    eli5: `Bead number ${place} is ${one} on the string of ${first} and ${other} on the string of ${second}.`,
    expert: `${first} applied ${one} at place ${place}, ${second} applied ${other} there.`,
  }),
  effectBeforeCause: (origin: string, count: number, cause: string, name: string, by: string) => ({
    eli5: `${origin} had seen bead number ${count} of ${cause} before it made ${name}. And yet ${by} threads ${name} first.`,
    expert: `${origin} had received update ${count} of ${cause} when it made ${name}; ${by} applies ${name} without it.`,
  }),
};
