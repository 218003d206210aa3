/** The learner cuts links to fool Amy, who asks two helpers to try whenever her own ping gets no ack. */
import { useState } from "react";
import type { Detour } from "../../../lessons/failure-detection/notebook.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  along,
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  Emblem,
  ExampleTag,
  Mark,
  type Drawing,
  type Hue,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { linkOf, probe, type Probe } from "./parts/probe.ts";
import { Climber, Helicopter, Peak } from "./parts/Scenery.tsx";

const MAX_CUTS = 3;

function verdictOn({ answered }: Probe, cutsLeft: number): { text: string; hue: Hue } {
  const [route] = answered;
  if (!route) return { text: "Fooled! It took a cut on every route.", hue: "good" };
  if (cutsLeft === MAX_CUTS) return { text: "Pick a link to cut.", hue: "blue" };
  if (cutsLeft === 0) return { text: "An ack still gets back. Undo a cut.", hue: "bad" };
  const helpers = answered.map(([, helper]) => helper).join(" and ");
  return route.length === 2
    ? { text: `${route[1]} answers the ping himself.`, hue: "gray" }
    : { text: `The ack comes back through ${helpers}.`, hue: "gray" };
}

function Picture({ facts: { asker, helpers, peer }, width, height }: PictureProps<Detour>) {
  const [cuts, setCuts] = useState<readonly string[]>([]);
  const [size, font, button] = width > 500 ? [88, 18, 44] : [52, 13, 34];
  const middle = 0.44 * height;
  const places: Readonly<Record<string, Point>> = {
    [peer]: [0.95 * size, middle],
    [asker]: [width - 0.95 * size, middle],
    [helpers[0]]: [width / 2, 0.13 * height],
    [helpers[1]]: [width / 2, 0.71 * height],
  };
  const links = [
    { from: asker, to: peer, name: "the direct link" },
    ...helpers.flatMap((helper, i) => {
      const route = i === 0 ? "upper" : "lower";
      return [
        { from: asker, to: helper, name: `the ${route} right link` },
        { from: helper, to: peer, name: `the ${route} left link` },
      ];
    }),
  ];
  const result = probe(asker, peer, helpers, cuts);
  const isFooled = result.answered.length === 0;
  const cutsLeft = MAX_CUTS - cuts.length;
  const toggle = (link: string) => {
    if (cuts.includes(link)) setCuts(cuts.filter((other) => other !== link));
    else if (cutsLeft > 0) setCuts([...cuts, link]);
  };
  const wordsOf = (id: string): string | null => {
    if (id === asker) return isFooled ? "He fell!" : "He’s fine";
    return id === peer && !isFooled ? "I’m here!" : null;
  };
  return (
    <>
      <Peak width={width} height={height} isPale />
      <ExampleTag x={8} y={18} anchor="start" size={13} />
      <Chip
        x={width - 8}
        y={20}
        anchor="end"
        text={`Cuts left: ${cutsLeft}`}
        hue="blue"
        look="solid"
        size={font}
      />
      {links.map(({ from, to, name }) => {
        const link = linkOf(from, to);
        const [start, end, gap] = [places[from]!, places[to]!, 0.8 * size];
        const isCut = cuts.includes(link);
        const hasAck = result.answered.some((route) => route[route.indexOf(to) - 1] === from);
        const inset = gap / Math.hypot(end[0] - start[0], end[1] - start[1]);
        const [x, y] = along(start, end, 0.5);
        return (
          <g key={link}>
            {result.crossed.includes(link) ? (
              <Arrow from={start} to={end} gap={gap} bend={-7} hue="purple" width={4} />
            ) : (
              <path
                d={`M${along(start, end, inset).join(" ")} L${along(start, end, 1 - inset).join(" ")}`}
                strokeWidth={3}
                strokeDasharray={isCut ? "4 8" : undefined}
                opacity={isCut ? 1 : 0.5}
                style={{ stroke: color(isCut ? "bad" : "gray") }}
              />
            )}
            {hasAck && <Arrow from={end} to={start} gap={gap} bend={-7} hue="good" width={4} />}
            <At x={x} y={y}>
              <Button
                label={`${isCut ? "Heal" : "Cut"} ${name}`}
                width={button}
                height={button}
                onPress={() => toggle(link)}
              >
                {isCut ? (
                  <Mark kind="cross" size={0.7 * button} />
                ) : (
                  <Emblem name="scissors" size={0.7 * button} />
                )}
              </Button>
            </At>
          </g>
        );
      })}
      {Object.entries(places).map(([id, [x, y]]) => {
        const words = wordsOf(id);
        return (
          <At key={id} x={x} y={y}>
            <Climber id={id} mood={isFooled && id === asker ? "worried" : "happy"} size={size} />
            <Chip y={size / 2 + 10} text={id} size={font} />
            {words && <Bubble y={-0.56 * size} text={words} size={font} />}
          </At>
        );
      })}
      {isFooled && (
        <>
          <At x={places[peer]![0] + 6} y={middle - 1.1 * size}>
            <Helicopter size={1.4 * size} />
          </At>
          <Chip
            x={places[asker]![0]}
            y={middle + 1.3 * size}
            text="−$5,000"
            hue="bad"
            look="solid"
            size={1.2 * font}
          />
        </>
      )}
      <Chip x={width / 2} y={height - 1.3 * font} size={font} {...verdictOn(result, cutsLeft)} />
      <Cheer when={isFooled} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { asker, helpers, peer } }) =>
    `${asker} pings ${peer}. If no ack comes back, she asks ${helpers.join(" and ")} to ping him and relay his ack.`,
  Picture,
} satisfies Drawing<Detour>;
