/** The messages between an orchestrator and the services. */
import type { ClientReply } from "#sdk";

/** Identifies a saga. Each orchestrator has a letter and numbers its trips in order. */
export interface Trip {
  readonly letter: string;
  readonly number: number;
}

/** Returns a trip's name, such as `A3`. */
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
