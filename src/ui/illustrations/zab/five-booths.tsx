/** Five booths with their shutters down. The learner picks whose histories B needs, and then gets the worst case. */
import { useState } from "react";
import { Button, Pressable } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  At,
  Chip,
  EDGE,
  ExampleTag,
  Head,
  Mark,
  Person,
  SCENERY,
  Scenery,
  shade,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { FrontRow } from "./parts/FrontRow.tsx";
import { CANDIDATE, SERVERS, worstCase, type Ending } from "./parts/worst-case.ts";

const OUTCOMES = {
  resold: { owners: [["c1", "c2"], []], text: "Too few! B never hears\nabout Alice’s sale." },
  found: { owners: [["c1"], ["c2"]], text: "Any three of five\ninclude Alice’s sale." },
  closed: { owners: [["c1"], []], text: "Too many! Two crashed,\nso B waits forever." },
} as const;

const STRIPES = 5;

interface StallProps extends Readonly<Record<"width" | "height" | "size", number>> {
  readonly id: string;
  readonly isCounted: boolean;
  readonly ending: Ending | null;
}

/** Draws a small booth from its top center. Its history stays hidden until the takeover. */
function Stall({ id, isCounted, ending, width, height, size }: StallProps) {
  const isDown = ending?.crashed.includes(id);
  const hue = isDown ? "gray" : isCounted ? "purple" : "blue";
  const middle = 1.3 * size + height / 2;
  const stripe = width / STRIPES;
  return (
    <>
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <rect
          x={-width / 2}
          width={width}
          height={height}
          rx={5}
          style={{ fill: isDown ? SCENERY.stone : isCounted ? tint(hue) : SCENERY.paper }}
        />
        {Array.from({ length: STRIPES }, (_, i) => (
          <path
            key={i}
            d={`M${i * stripe - width / 2} ${1.6 * size} v${0.6 * size} q${stripe / 2} ${size} ${stripe} 0 v${-0.6 * size} Z`}
            strokeWidth={1.2}
            style={{ fill: i % 2 ? SURFACE : tint(hue, 0.6) }}
          />
        ))}
        <rect x={-width / 2} width={width} height={2 * size} rx={5} style={{ fill: shade(hue) }} />
      </g>
      <Text y={size} text={id} size={size + 3} weight={800} fill={SURFACE} />
      {isDown && <Mark kind="cross" x={size - width / 2} y={size} />}
      {ending?.holders.includes(id) ? (
        <>
          <Head id="c1" mood="happy" y={middle - 0.8 * size} size={2 * size} />
          <Text y={middle + 1.4 * size} text="1:1" size={size} />
        </>
      ) : ending || id === CANDIDATE ? (
        <Text y={middle} text="empty" size={size} />
      ) : (
        <Text y={middle} text="?" size={2.4 * size} weight={800} />
      )}
      <Chip
        y={height + size + 4}
        text={isCounted ? "counted" : "add"}
        hue={isCounted ? "purple" : "blue"}
        look={isCounted ? "solid" : "open"}
        size={size}
      />
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [counted, setCounted] = useState([CANDIDATE]);
  const [ending, setEnding] = useState<Ending | null>(null);
  const isWide = width > 500;
  const size = isWide ? 19 : 13;
  const [top, stall] = [0.4 * height, { width: 0.17 * width, height: 0.33 * height, size }];
  const result = ending && OUTCOMES[ending.outcome];
  const isSolved = ending?.outcome === "found";
  const owners = result?.owners ?? [["c1"], []];
  const verdict = result?.text ?? `B uses ${counted.length} of 5 histories,\ncounting its own.`;
  const action = ending ? "Try again" : "Take over";
  const toggle = (id: string) => {
    setCounted(counted.includes(id) ? counted.filter((one) => one !== id) : [...counted, id]);
    setEnding(null);
  };
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Scenery
        y={top + stall.height}
        width={width}
        height={height - top - stall.height}
        rx={12}
        fill={SCENERY.sand}
      />
      <ExampleTag x={6} y={16} anchor="start" size={13} />
      <Cheer when={isSolved} />
      <At x={0.54 * width}>
        <FrontRow
          seats={owners.map((ids) => ({ owners: ids, isSkipped: false }))}
          first={1}
          width={isWide ? 370 : 150}
          height={isWide ? 160 : 100}
          isSecret={false}
        />
      </At>
      {!owners.some((ids) => ids.some((id) => id === "c2")) && (
        <At x={0.89 * width} y={0.19 * height}>
          <Person id="c2" size={4.4 * size} mood={ending ? "sad" : "neutral"} />
          <Text y={3.4 * size} text="c2" size={size} />
        </At>
      )}
      {SERVERS.map((id, i) => {
        const isCounted = counted.includes(id);
        const drawn = <Stall {...stall} {...{ id, isCounted, ending }} />;
        return (
          <At key={id} x={(width * (i + 0.5)) / SERVERS.length} y={top}>
            {id === CANDIDATE ? (
              drawn
            ) : (
              <Pressable label={`${isCounted ? "Remove" : "Add"} ${id}`} onPress={() => toggle(id)}>
                {drawn}
              </Pressable>
            )}
          </At>
        );
      })}
      <At y={height - 27}>
        <Text
          x={12}
          anchor="start"
          text={isWide ? verdict.replace("\n", " ") : verdict}
          hue={isSolved ? "good" : ending ? "bad" : undefined}
          size={size}
          weight={800}
        />
        <At x={width - 4 * size - 10}>
          <Button
            label={action}
            width={8 * size}
            height={38}
            onPress={() => setEnding(ending ? null : worstCase(counted))}
          >
            <Text text={action} size={size} />
          </Button>
        </At>
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "A puzzle: three of five servers store Alice’s sale, but B doesn’t. Choose the servers whose histories B needs before it takes over.",
  Picture,
} satisfies Drawing<null>;
