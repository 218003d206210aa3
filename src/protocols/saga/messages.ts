/** What an orchestrator and the services say to each other. */
import type { ClientReply } from "#sdk";

/** One saga. Each orchestrator has a letter, and counts its trips up. */
export interface Trip {
  readonly letter: string;
  readonly number: number;
}

/** `A3`. */
export const nameOf = ({ letter, number }: Trip): string => `${letter}${number}`;

interface TripMessage<T extends string> {
  readonly type: T;
  readonly trip: Trip;
}

/** A step, Tᵢ in the paper. */
export type Book = TripMessage<"Book">;
/** Its compensating transaction, Cᵢ. */
export type Cancel = TripMessage<"Cancel">;
export type Answer = TripMessage<"Booked"> | TripMessage<"Refused"> | TripMessage<"Cancelled">;

export type SagaMessage = Book | Cancel | Answer | ClientReply;

export const ORCHESTRATOR = "orchestrator";
export const SERVICE = "service";
