/** What each promise is called, and what is said when it is broken. */

export const invariantInfo = {
  ic1: {
    id: "ic1",
    title: "IC1: the same order",
    eli5: "All lieutenants that can be relied on do the same.",
    source: "Lamport, Shostak & Pease 1982 §1, IC1",
  },
  ic2: {
    id: "ic2",
    title: "IC2: a loyal commander is obeyed",
    eli5: "When the commander is honest, every honest lieutenant does what it says.",
    source: "Lamport, Shostak & Pease 1982 §1, IC2",
  },
};

export const verdicts = {
  split: (
    first: { id: string; plan: string },
    other: { id: string; plan: string },
    number: number,
  ) => ({
    eli5: `${first.id} ${first.plan}s and ${other.id} ${other.plan}s: half an army.`,
    expert: `IC1 does not hold for order ${number}: the loyal ${first.id} ${first.plan}s, the loyal ${other.id} ${other.plan}s.`,
  }),
  disobeyed: (
    commander: string,
    plan: string,
    other: { id: string; plan: string },
    number: number,
  ) => ({
    eli5: `${commander} is honest and ${plan}s, but ${other.id} ${other.plan}s: it was talked out of it.`,
    expert: `IC2 does not hold for order ${number}: the loyal commander ${commander} ordered ${plan}, the loyal lieutenant ${other.id} ${other.plan}s.`,
  }),
  tooManyTraitors: (
    eli5: string,
    traitors: string,
    depth: number,
    expert: string,
    number: number,
  ) => ({
    eli5: `${eli5} But ${traitors} could not be relied on: more than the ${depth} that so many rounds of reports bear. Nothing was promised.`,
    expert: `${expert} Not loyal during order ${number}: ${traitors}, more than the m = ${depth} of OM(${depth}). Nothing was promised.`,
  }),
};
