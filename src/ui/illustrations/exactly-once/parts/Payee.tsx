import type { Street } from "../../../../protocols/exactly-once/street.ts";
import { Bubble, Person, Text } from "../../kit/index.ts";

/** A taller stack of coins leaves no room for the payee. */
const MAX_COINS = 130;

/** Draws the delighted recipient of a double payment, if the bank has room for her above its coins. */
export function Payee({ facts: { customers, bank, outage } }: { readonly facts: Street }) {
  const payee = customers.find(({ isOverpaid }) => isOverpaid)?.payment?.to;
  const hasRoom =
    !bank.ids &&
    !bank.changes &&
    outage?.until !== null &&
    bank.accounts.every(({ coins }) => coins <= MAX_COINS);
  if (!payee || !hasRoom || customers.some(({ id }) => id === payee)) return null;
  return (
    <>
      <Person id={payee} x={62} size={54} mood="happy" />
      <Text x={8} y={22} text={payee} size={14} />
      <Bubble x={34} y={-10} side="left" text="Ooh, a tip!" size={17} />
    </>
  );
}
