/** Close-ups of what the loyal lieutenants know, and of what it costs to tolerate more traitors. */
import { figureMetric, plural, numeral, type Card, type TableCell } from "#sdk";
import { messagesOf } from "./counts.ts";
import { cellsFor, loyalIn, namesOf, without } from "./figures.ts";
import type { LieutenantContext } from "./lieutenant-state.ts";
import type { Plan } from "./messages.ts";
import { valueOf } from "./relay-tree.ts";
import { colorOf } from "./view.ts";

const lookOf = (plan: Plan) => ({
  emblem: plan === "attack" ? "crossed-swords" : "house",
  epoch: colorOf(plan),
});

/** Returns a lieutenant's own order and the one that its only peer reported, as two cards that are compared. */
function compared(
  { tree, commander, others }: LieutenantContext,
  draw: (plan: Plan) => Card,
): Card[] {
  const [own, reported] = [tree.heard, tree.reports[others[0]!]?.heard ?? null];
  const cardOf = (plan: Plan | null): Card => (plan ? draw(plan) : { value: "?", state: "open" });
  const sign = !own || !reported ? "vs." : own === reported ? "=" : "≠";
  return [
    { title: `From ${commander}`, ...cardOf(own) },
    { title: `From ${others[0]}`, ...cardOf(reported), link: { sign } },
  ];
}

/** Shows everything that the first loyal lieutenant of three generals has to go on. */
export const notes = figureMetric("notes", (world) => {
  const [first] = loyalIn(world);
  if (!first) return null;
  const cards = compared(first, (plan) => ({ ...lookOf(plan), stamp: plan }));
  return {
    type: "cards",
    title: `Everything ${first.id} knows`,
    rows: [{ cards }],
    ...(first.obeys && { below: `${first.id} ${first.obeys}s.` }),
  };
});

/** Presents the generals as flight computers, for which “attack” is “climb.” */
export const cockpit = figureMetric("cockpit", (world) => {
  const loyal = loyalIn(world);
  const cards = world.nodes.slice(1).map(({ spec: { id } }): Card => {
    const plan = loyal.find((lieutenant) => lieutenant.id === id)?.obeys;
    if (plan === undefined)
      return { title: id, emblem: "high-voltage", severity: "bad", stamp: "faulty" };
    const stamp = plan === null ? "?" : plan === "attack" ? "climb" : "descend";
    return { title: id, emblem: "laptop", severity: "good", stamp };
  });
  const [plan, ...others] = new Set(loyal.map(({ obeys }) => obeys));
  const isAgreed = Boolean(plan) && others.length === 0;
  const source: Card = { title: world.nodes[0]!.spec.id, emblem: "laptop", stamp: "sends" };
  const plane: Card = {
    title: "Your plane",
    emblem: "airplane-departure",
    ...(isAgreed ? { severity: "good", stamp: "safe" } : { state: "open" }),
  };
  return {
    type: "cards",
    title: "The generals as flight computers",
    rows: [{ cards: [null, source, null] }, { cards }, { cards: [null, plane, null] }],
  };
});

/** Shows what each loyal lieutenant knows about the last lieutenant's reports. It needs two relay rounds. */
export const relayedReports = figureMetric("retold", (world) => {
  const all = loyalIn(world);
  if (!all[0] || all[0].depth < 2) return null;
  const reporter = namesOf(all[0]).at(-1)!;
  const witnesses = without(namesOf(all[0]), reporter);
  const cellOf = cellsFor(witnesses.length);
  const rows = all
    .filter(({ id }) => id !== reporter)
    .map(({ id, tree, others, depth, obeys }) => {
      const branch = tree.reports[reporter];
      const cells = witnesses.map((name): TableCell => {
        const plan = name === id ? branch?.heard : branch?.reports[name]?.heard;
        return cellOf(plan ?? null) ?? { text: "?", state: "open" };
      });
      const vote = valueOf(branch, without(others, reporter), depth - 1);
      return { label: id, cells, ...(obeys !== null && { note: vote }) };
    });
  return { type: "table", title: `What ${reporter} said to…`, columns: witnesses, rows };
});

/** Shows the messages that OM(m) sends with the fewest generals that it needs, and highlights this run's m. */
export const cost = figureMetric("cost", (world) => {
  const bars = [1, 2, 3].map((m) => {
    const value = messagesOf(3 * m + 1, m);
    const label = `${plural(m, "{n} traitor", "{n} traitors")}\n${3 * m + 1} generals\n${m + 1} rounds`;
    return {
      label,
      value,
      text: numeral(value),
      tone: m === loyalIn(world)[0]?.depth ? "leader" : "follower",
    } as const;
  });
  return {
    type: "bars",
    title: "Messages for one order",
    direction: "columns",
    max: bars.at(-1)!.value,
    bars,
  };
});
