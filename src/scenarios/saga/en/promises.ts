/** What each promise is called, and what is said when it is broken. */
const source = "Garcia-Molina and Salem 1987";

export const invariantInfo = {
  allOrCompensated: {
    id: "all-or-compensated",
    title: "A saga completes, or all its steps are compensated",
    eli5: "In the end you have the whole trip, or nothing of it.",
    source,
  },
  atMostOnce: {
    id: "at-most-once",
    title: "No step takes effect twice",
    eli5: "You never get two hotel rooms for one trip.",
    source,
  },
  isolation: {
    id: "isolation",
    title: "Isolation: no trip is refused because of one that is then compensated",
    eli5: "Nobody is turned away because of a trip that never happens.",
    source,
  },
};

export const verdicts = {
  leftBooked: (trip: string, services: readonly string[]) => ({
    eli5: `Nobody looks after trip ${trip} any more, but a place is still booked at ${services.join(", ")}.`,
    expert: `Saga ${trip} is over, and leaves a booking at ${services.join(", ")} that nobody will use or cancel.`,
  }),
  incomplete: (trip: string, services: readonly string[]) => ({
    eli5: `Trip ${trip} is said to be ready, but nothing is booked at ${services.join(", ")}.`,
    expert: `Saga ${trip} has completed without a booking at ${services.join(", ")}.`,
  }),
  twice: (trip: string, service: string) => ({
    eli5: `${service} has booked two places for trip ${trip}.`,
    expert: `${service} has carried out its step of ${trip} twice.`,
  }),
  seen: (refused: string, holder: string, service: string) => ({
    eli5: `Trip ${refused} was turned away because of trip ${holder}, which is now off.`,
    expert: `${service} refused ${refused} because of a booking of ${holder}, which has now been compensated.`,
  }),
};
