/** One request passes through three layers. The learner picks the layers that retry, and their attempts multiply. */
import { useState } from "react";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Emblem,
  Envelope,
  ExampleTag,
  Mark,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { ATTEMPTS, attemptsPerLink, coveredLinks, isSolved } from "./parts/chain.ts";
import { hueFor } from "./parts/Charts.tsx";

const LAYERS = [
  ["App", "mobile-phone"],
  ["Web", "laptop"],
  ["Search", "magnifying-glass-tilted-left"],
] as const;

/** Stacks attempts on y = 0. */
function Pile({ count, pitch }: { readonly count: number; readonly pitch: number }) {
  const columns = count > 16 ? 7 : Math.min(count, count > 4 ? 4 : 2);
  const size = count > 16 ? pitch : 1.3 * pitch;
  return Array.from({ length: count }, (_, i) => (
    <Envelope
      key={i}
      x={size * ((i % columns) - (columns - 1) / 2)}
      y={-0.72 * size * (Math.floor(i / columns) + 0.5)}
      size={0.94 * size}
      hue={hueFor(i > 0)}
    />
  ));
}

function Picture({ width, height }: PictureProps<null>) {
  const [retries, setRetries] = useState([true, true, true]);
  const [size, pitch] = width > 500 ? [18, 23] : [13, 12];
  const column = width / 4;
  const [shelf, row, street] = [0.46 * height, 0.55 * height, 0.79 * height];
  const arrivals = [1, ...attemptsPerLink(retries)];
  const total = arrivals.at(-1)!;
  const exposed = coveredLinks(retries).map((isCovered) => !isCovered);
  const isBuried = total > ATTEMPTS;
  const remark = isBuried
    ? "I only clicked once!"
    : exposed[0]
      ? "One lost message, and no page?"
      : "Just enough tries!";
  const goals = [
    [`s1 gets at most ${ATTEMPTS} attempts`, !isBuried],
    ["Any lost message gets a retry", !exposed.includes(true)],
  ] as const;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Scenery y={street} width={width} height={height - street} rx={12} fill={SCENERY.sand} />
      {goals.map(([text, isMet], i) => (
        <At key={text} x={8 + 0.7 * size} y={size * (1.3 + 2 * i)}>
          <Mark kind={isMet ? "check" : "cross"} size={1.3 * size} />
          <Chip
            x={size}
            anchor="start"
            text={`Goal ${i + 1}: ${text}`}
            hue={isMet ? "good" : "bad"}
            size={size}
          />
        </At>
      ))}
      {arrivals.map((count, i) => (
        <At key={i} x={column * (i + 0.5)}>
          <At y={shelf}>
            <Pile count={count} pitch={pitch} />
          </At>
          <Panel
            x={-0.35 * column}
            y={shelf + 4}
            width={0.7 * column}
            height={0.19 * height}
            hue={i < LAYERS.length ? "green" : isBuried ? "bad" : "blue"}
          />
          <Text y={shelf + 4 + 0.85 * size} text={LAYERS[i]?.[0] ?? "s1"} size={size} />
          <Emblem name={LAYERS[i]?.[1] ?? "sleeping-face"} y={0.595 * height} size={0.1 * height} />
        </At>
      ))}
      {LAYERS.map(([name], i) => (
        <At key={name} x={column * (i + 0.5)}>
          <Arrow
            from={[0.37 * column, row]}
            to={[0.63 * column, row]}
            hue={exposed[i] ? "bad" : "blue"}
            isLost={exposed[i]!}
          />
          <At y={0.725 * height}>
            <Button
              label={`${name} retries`}
              width={0.9 * column}
              height={0.1 * height}
              onPress={() => setRetries(retries.with(i, !retries[i]))}
            >
              <Text
                text={retries[i] ? "Retries: on" : "Retries: off"}
                hue={retries[i] ? hueFor(true) : "gray"}
                size={size}
              />
            </Button>
          </At>
        </At>
      ))}
      <Chip
        x={3.5 * column}
        y={0.725 * height}
        text={width > 500 ? `${total} ${total === 1 ? "attempt" : "attempts"}` : `Gets ${total}`}
        hue={isBuried ? "bad" : "good"}
        look="solid"
        size={size + 2}
      />
      <Person
        look={3}
        x={0.08 * width}
        y={0.895 * height}
        size={0.19 * height}
        mood={isSolved(retries) ? "happy" : "sad"}
      />
      <Bubble x={0.14 * width} y={0.86 * height} side="right" text={remark} size={size} />
      <ExampleTag x={width - 8} y={height - 15} anchor="end" size={13} />
      <Cheer when={isSolved(retries)} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "A request passes through an app, a website, and a search service on its way to a frozen server. A button turns each layer’s retries on or off.",
  Picture,
} satisfies Drawing<null>;
