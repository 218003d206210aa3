/** The texts that the hikers send to each other. */
import type { Mountain } from "../../../../protocols/consensus-impossibility/mountain.ts";
import {
  along,
  Arrow,
  color,
  Emblem,
  Explained,
  useEnvironment,
  type PictureProps,
  type Point,
} from "../../kit/index.ts";
import type { Layout } from "./layout.ts";
import { hueFor, nameOf, Token, valueOf } from "./Places.tsx";
import { isDelayed } from "./remarks.ts";

/** Returns the curve between two hikers, and a text's place on it. In a strip, the long route arcs over the middle hiker. */
function routeOf(from: Point, to: Point, progress: number, { phones, person, row }: Layout) {
  const length = Math.hypot(to[0] - from[0], to[1] - from[1]);
  const isArc = !phones[0] && length > 4 * person;
  const bend = isArc ? 52 : 0.7 * row;
  // The route that goes down and to the right starts below the top hiker's phone.
  const first = to[0] > from[0] && to[1] > from[1] ? 0.39 : 0.32;
  const [start, end] = isArc ? [0.2, 0.8] : [first, Math.min(0.66, 1 - (1.3 * person) / length)];
  const [x, y] = along(from, to, start + (end - start) * progress, bend);
  return { bend, x, y };
}

/** Draws the texts in flight. The scheduler reaches out to each one that it's delaying. */
export function Texts({
  facts,
  messages,
  deciding,
  layout,
  places,
}: PictureProps<Mountain> & { readonly layout: Layout; readonly places: readonly Point[] }) {
  const { nodeOf } = useEnvironment();
  const placeOf = (id: string) => places[facts.hikers.findIndex((one) => one.id === id)];
  const flying = messages.filter(
    ({ fate, label }) => fate === "flying" && deciding === null && !label.startsWith("decided"),
  );
  // Hikers who stand together at a meeting place share one link.
  const targetOf = (id: string): string => {
    const hiker = facts.hikers.find((one) => one.id === id);
    return hiker && !layout.hikers.includes(placeOf(id)!) ? nameOf(hiker.value) : id;
  };
  const { imp, props, person } = layout;
  const size = 1.1 * layout.row;
  // A text stays on its route when its sender walks away, until the group has split.
  const origins = facts.decisions.length > 1 ? places : layout.hikers;
  const all = flying.flatMap((message) => {
    const [from, to] = [
      origins[facts.hikers.findIndex(({ id }) => id === message.from)],
      placeOf(message.to),
    ];
    if (!from || !to || Math.hypot(to[0] - from[0], to[1] - from[1]) < 2.3 * person) return [];
    // A strip shows only the texts to the one phone that it has room for.
    if (layout.phones[layout.hikers.indexOf(to)] === null) return [];
    // A text to a hiker who has left matters only if the group has split.
    if (!layout.hikers.includes(to) && facts.decisions.length < 2) return [];
    if (facts.decisions.length > 0 && nodeOf(message.to)?.status === "paused") return [];
    const type = message.label.startsWith("vote") ? "Vote" : "Proposal";
    const isHeld =
      isDelayed(facts.links, message.from, message.to) ||
      facts.delayed.some(
        (one) => one.from === message.from && one.to === message.to && one.type === type,
      );
    // A coin has the stage to itself for a moment.
    const hasFlipped = facts.hikers.some((one) => one.id === message.from && one.hasFlipped);
    if (hasFlipped && type === "Vote" && !isHeld && message.progress < 0.4) return [];
    const link = message.from + targetOf(message.to);
    const route = routeOf(from, to, message.progress, layout);
    return [{ id: message.id, value: valueOf(message), link, from, to, type, isHeld, ...route }];
  });
  const oldest = all.filter((text) => text === all.find(({ link }) => link === text.link));
  // A newer text is drawn only if there's room on its link, so that a delayed one stays in sight.
  const texts =
    facts.decisions.length > 0
      ? oldest
      : all.filter(({ link, x, y }, i) =>
          all
            .slice(0, i)
            .every((one) => one.link !== link || Math.hypot(one.x - x, one.y - y) > size),
        );
  return (
    <>
      {oldest
        .filter(({ isHeld }) => isHeld || !facts.links)
        .map(({ link, from, to, bend, value }) => (
          <Arrow
            key={link}
            {...{ from, to, bend }}
            gap={(layout.hikers.includes(to) ? 0.7 : 1.5) * person}
            hue={hueFor(value)}
            width={1.6}
            isDashed
          />
        ))}
      {texts
        .filter(({ isHeld }) => isHeld)
        .map(({ id, x, y }) => (
          <g key={id} style={{ stroke: color("orange") }}>
            <path
              d={`M${imp[0]} ${imp[1] + 18 * props} Q${(x + imp[0]) / 2} ${y + 30 * props} ${x} ${y}`}
              strokeWidth={7 * props}
              fill="none"
            />
            <circle cx={x} cy={y} r={0.7 * size} style={{ fill: color("orange") }} />
          </g>
        ))}
      {texts.map(({ id, from, to, x, y, value, type, isHeld }) => (
        // In the final challenge, the texts that the learner delays stand out.
        <g key={id} opacity={facts.links && !isHeld && value !== null ? 0.4 : 1}>
          {facts.decisions.length > 1 && (
            <Explained
              as="Snail: this text is slow, but it’s still on its way"
              forChild="Snail: a slow letter"
            >
              <g
                transform={`translate(${x} ${y + 0.9 * size}) scale(${to[0] > from[0] ? -1 : 1} 1)`}
              >
                <Emblem name="snail" x={-0.25 * size} size={1.3 * size} />
              </g>
            </Explained>
          )}
          <Token x={x} y={y} value={value} size={size} isProposal={type === "Proposal"} />
        </g>
      ))}
    </>
  );
}

/** Draws a solid arrow for each text that a hiker has counted in this step. */
export function Deliveries({
  facts: { hikers },
  messages,
  deciding,
  layout,
}: PictureProps<Mountain> & { readonly layout: Layout }) {
  return hikers.flatMap(({ id, heard, step }, i) =>
    hikers.map((sender, k) => {
      const value = heard[sender.id];
      const isBusy =
        deciding === null &&
        messages.some(({ from, to, fate }) => from === sender.id && to === id && fate === "flying");
      if (i === k || value === undefined || isBusy || (deciding ?? id) !== id) return null;
      const [from, to] = [layout.hikers[k]!, layout.hikers[i]!];
      const { bend, x, y } = routeOf(from, to, 1, layout);
      return (
        <g key={sender.id + id}>
          <Arrow {...{ from, to, bend }} gap={0.85 * layout.person} hue={hueFor(value)} />
          <Token {...{ x, y, value }} size={1.1 * layout.row} isProposal={step === "proposing"} />
        </g>
      );
    }),
  );
}
