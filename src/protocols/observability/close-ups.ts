/** A close-up of the latest traces. It draws only what the collector has. */
import { contextOf, valueColor, type Card, type Token, type World } from "#sdk";
import type { Collector, Trace } from "./collector.ts";
import { panel } from "./dashboard.ts";
import type { Service, ShopMessage } from "./service.ts";
import { EMBLEMS, SERVICES } from "./shop.ts";
import { formatId, traceInk } from "./telemetry.ts";

/** Returns the spans in the reports that are on their way to the collector. */
export const spansInFlight = (world: World): Trace =>
  (world.arriving() as readonly ShopMessage[]).flatMap((message) =>
    message.type === "Report" ? message.spans : [],
  );

/** Returns the IDs of the traces that have a span that is still open, unreported, or in flight. */
function unfinishedIn(world: World): ReadonlySet<number> {
  const held = SERVICES.flatMap((id) => {
    const { jobs = [], ended = [] } = contextOf<Service>(world.node(id)) ?? {};
    return [...jobs.map(({ context }) => context), ...ended];
  });

  return new Set([...held, ...spansInFlight(world)].map(({ trace }) => trace));
}

/** Returns the latest traces. One that is still arriving is left out, because it would look broken. */
export function finishedTraces({ traces }: Collector, world: World, count = 5): readonly Trace[] {
  const unfinished = unfinishedIn(world);
  return traces.filter(([first]) => !unfinished.has(first!.trace)).slice(-count);
}

/** Shows which services have a span in each of the latest traces. */
export const lastTraces = panel("traces", (ops, world) => {
  const cards = finishedTraces(ops, world).map((trace): Card => {
    const title = formatId(trace[0]!.trace);
    const tokens = SERVICES.map((id): Token =>
      trace.some(({ service }) => service === id)
        ? { emblem: EMBLEMS[id]!, severity: "good" }
        : { emblem: "white-question-mark", state: "open" },
    );
    const found = tokens.filter(({ state }) => state !== "open").length;
    return {
      title,
      epoch: valueColor(traceInk(trace[0]!.trace)),
      tokens,
      tokensPerLine: 2,
      stamp: `${found} of ${SERVICES.length}`,
      severity: found === SERVICES.length ? "good" : "bad",
    };
  });
  return { type: "cards", title: "Spans in the latest traces", rows: [{ cards }] };
});
