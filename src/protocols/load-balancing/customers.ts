/** Gives each request a customer's name, so that the picture can say whose request it is. */
import { queueView } from "#sdk";

const NAMES = (
  "Gus Hana Ivan Jade Kofi Priya Liam Maya Noor Omar Quinn Rosa Sam Tara Uma Vic Wes Ximena Yuki Zoe " +
  "Felix Greta Hugo Iris Jamal Kira Luis Mei Nico Opal"
).split(" ");

/** Returns the customer who sent a request, such as Gus for `c1.1`. The names repeat after 30 requests. */
export const customerOf = (id: string): string =>
  NAMES.at((Number(queueView.shortId(id)) - 1) % NAMES.length)!;
