/** The messages between the clients and the bank. A client always pays from its own account. */

/** How many times a transfer may take effect (Spector 1982). */
export type Guarantee = "at-most-once" | "at-least-once" | "effectively-once";

/** A request to move money. A retry is an identical message. */
export interface Transfer {
  readonly type: "Transfer";
  /** The client's operation number, which the response repeats. */
  readonly op: number;
  /** The request ID, which lets the bank detect duplicates. It's null if the client's mode doesn't use one. */
  readonly id: number | null;
  readonly to: string;
  readonly amount: number;
}

/** The bank moved the money. */
export interface Done {
  readonly type: "Done";
  readonly op: number;
}

/** The payer had insufficient funds, so the bank moved nothing. */
export interface Refused {
  readonly type: "Refused";
  readonly op: number;
}

export type Answer = Done | Refused;

export type BankMessage = Transfer | Answer;
