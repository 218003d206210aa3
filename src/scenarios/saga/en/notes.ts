/** What orchestrators and services tell. To a child, a travel agent phones around and keeps a notebook. */
import type { NodeId } from "../../../kernel/behavior.ts";
import type { LogEvents } from "../../../protocols/notes.ts";

interface About {
  readonly trip: string;
}
interface AboutStep extends About {
  readonly service: NodeId;
}

const SAGAS = "Garcia-Molina and Salem 1987";
const SEATA = "Seata, service design for sagas";

export const logEvents = {
  begun: (n, { trip }: About) => ({
    eli5: `${n} starts to phone around for trip ${trip}.`,
    expert: `${n} begins saga ${trip} and sends its first step.`,
    source: SAGAS,
  }),
  completed: (n, { trip }: About) => ({
    eli5: `${n} has everything for trip ${trip}. Have a good journey!`,
    expert: `${n} ends saga ${trip}: all its steps have committed.`,
    source: SAGAS,
  }),
  failed: (n, { trip }: About) => ({
    eli5: `${n} says: “Sorry, trip ${trip} is off.”`,
    expert: `${n} ends saga ${trip} as failed, and tells the client.`,
    source: SAGAS,
    weight: "turn",
  }),
  "gave-up": (n, { trip, service }: AboutStep) => ({
    eli5: `${service} does not answer. ${n} gives up trip ${trip}.`,
    expert: `${n} gives up saga ${trip}: ${service} is silent. Whether it has booked is unknown.`,
    source: SAGAS,
    weight: "turn",
  }),
  resumed: (n, { trip, service }: AboutStep) => ({
    eli5: `${n} wakes up and reads its notebook: it was phoning ${service} about trip ${trip}.`,
    expert: `${n} finds saga ${trip} in its log, and repeats its last message to ${service}.`,
    source: SAGAS,
    weight: "turn",
  }),
  booked: (n, { trip }: About) => ({
    eli5: `${n} books a place for trip ${trip}.`,
    expert: `${n} commits its step of ${trip}. Everybody can see the booking from now on.`,
    source: SAGAS,
  }),
  refused: (n, { trip, holder }: About & { readonly holder: string | null }) => ({
    eli5: `${n} has no place for trip ${trip}.`,
    expert: `${n} refuses its step of ${trip}${holder === null ? "" : `: ${holder} holds the last place`}.`,
    source: SAGAS,
    weight: "turn",
  }),
  cancelled: (n, { trip }: About) => ({
    eli5: `${n} gives the place of trip ${trip} back.`,
    expert: `${n} commits the compensating transaction for ${trip}.`,
    source: SAGAS,
  }),
  "nothing-to-cancel": (n, { trip }: About) => ({
    eli5: `${n} has no place booked for trip ${trip}. It notes that the trip is off.`,
    expert: `${n} holds nothing for ${trip}. It records the cancellation and confirms it.`,
    source: SEATA,
  }),
  repeated: (n, { trip }: About) => ({
    eli5: `${n} has been asked about trip ${trip} before, and says the same again.`,
    expert: `${n} recognises the step of ${trip}, and only repeats its answer.`,
    source: SEATA,
  }),
  "too-late": (n, { trip }: About) => ({
    eli5: `${n} is asked to book trip ${trip}. But it knows that the trip is off.`,
    expert: `${n} ignores the step of ${trip}: its compensation came first.`,
    source: SEATA,
    weight: "turn",
  }),
} satisfies LogEvents;
