/** One peer's finger table on the ring. In the game, the learner routes lookups by picking shortcuts. */
import { useState } from "react";
import type { Errand, Shortcuts } from "../../../protocols/peer-to-peer/searches.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  Emblem,
  ExampleTag,
  Person,
  SURFACE,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Button, Pressable } from "../kit/Button.tsx";
import { Arc, Face, FileMarker, Peer, ringOf, Track } from "./parts/Ring.tsx";
import { fateOf, MAX_HOPS, type Fate } from "./parts/routing.ts";

type Props = PictureProps<Shortcuts>;

const LOOKS = {
  going: { hue: "blue", mood: "neutral" },
  found: { hue: "good", mood: "happy" },
  gone: { hue: "bad", mood: "sad" },
  overshot: { hue: "bad", mood: "sad" },
  late: { hue: "warning", mood: "worried" },
} as const;

function reportOn(fate: Fate, { key, departed }: Errand, route: readonly number[]): string {
  const [here, hops] = [route.at(-1), route.length - 1];
  return {
    going: `${departed === null ? "" : `Peer ${departed} just left! `}Find file ${key}!`,
    found: `Found in ${hops} hops! Peer ${here} ${departed === null ? `lists file ${key}` : `took over from ${departed}`}.`,
    gone: "No answer! That shortcut is stale.",
    overshot: `Too far! Only the last peer before ${key} knows its owner.`,
    late: "Out of hops! Take longer shortcuts.",
  }[fate];
}

interface FingerTableProps {
  readonly facts: Shortcuts;
  readonly owner: number;
  readonly font: number;
}

function FingerTable({ facts: { size, tables }, owner, font }: FingerTableProps) {
  const isWide = font > 13;
  const [aim, dot, target] = isWide ? [-66, -10, 60] : [-31, 0, 31];
  const heading = isWide ? 16 : font;
  return (
    <>
      <Text y={-8.6 * font} text={`Peer ${owner}’s\nshortcuts`} size={font} />
      <At y={-5.8 * font}>
        <Text x={aim} text="Aim" size={heading} />
        <Text x={dot} text={isWide ? "Blue\ndot" : "Dot"} hue="blue" size={heading} />
        <Text x={target} text={isWide ? "Its\nsuccessor" : "Peer"} size={heading} />
      </At>
      {tables[owner]!.map((peer, i) => (
        <At key={i} y={(2.2 * i - 3.6) * font}>
          <Text x={aim} text={`+${2 ** i}`} size={font} />
          <Text x={dot} text={`${(owner + 2 ** i) % size}`} hue="blue" size={font} />
          {isWide && (
            <At x={target - 20}>
              <Face number={peer} size={28} mood="happy" />
            </At>
          )}
          <Chip x={isWide ? target + 19 : target} text={`${peer}`} hue="blue" size={font} />
        </At>
      ))}
    </>
  );
}

function Ring({ facts, width, height }: Props) {
  const { tables, errands } = facts;
  const ring = ringOf(facts.size, width, height);
  const { radius, disc, font, placeOf, column } = ring;
  const [round, setRound] = useState(0);
  const [hops, setHops] = useState<readonly number[]>([]);
  const [picked, setPicked] = useState(facts.start);
  const errand = errands[round];
  const route = [errand?.start ?? picked, ...hops];
  const asker = errand?.asker ?? "Alice";
  const here = route.at(-1)!;
  const fate = errand ? fateOf(facts, errand, route) : "going";
  const exits = fate === "going" ? [...new Set(tables[here])] : [];
  const { hue, mood } = LOOKS[fate];
  const isSolved = fate === "found" && round === errands.length - 1;
  const action = fate === "found" && !isSolved ? "Next file" : "Start over";
  const arcOf = (from: number, to: number) => ({
    from: placeOf(from),
    to: placeOf(to),
    // An arrow always bends toward the center, even if it goes more than halfway around.
    bend: ((to - from + facts.size) % facts.size > facts.size / 2 ? 0.12 : -0.24) * radius,
    gap: disc + 3,
  });
  function restart(): void {
    if (fate === "found") setRound((round + 1) % errands.length);
    setHops([]);
  }
  return (
    <>
      <Track ring={ring} />
      {!errand &&
        tables[here]!.map((peer, i) => (
          <Arc key={i} ring={ring} from={(here + 2 ** i) % facts.size} to={peer} hue="blue" />
        ))}
      {errand && <FileMarker ring={ring} number={errand.key} />}
      {hops.map((peer, i) => (
        <Arrow key={i} {...arcOf(route[i]!, peer)} hue="orange" width={4} />
      ))}
      {exits.map((peer) => (
        <Arrow key={peer} {...arcOf(here, peer)} hue="blue" width={2.5} isDashed />
      ))}
      {!errand &&
        tables[here]!.map((_, i) => {
          const [x, y] = placeOf(here + 2 ** i);
          return (
            <circle
              key={i}
              cx={x}
              cy={y}
              r={0.3 * disc}
              strokeWidth={2}
              style={{ fill: color("blue"), stroke: SURFACE }}
            />
          );
        })}
      {Object.keys(tables)
        .map(Number)
        .map((peer) => {
          const own = fate === "going" ? "orange" : hue;
          const face = (
            <Peer
              key={peer}
              ring={ring}
              number={peer}
              hue={peer === here ? own : exits.includes(peer) ? "blue" : "gray"}
              name={peer === (errand?.start ?? facts.start) ? asker : undefined}
              isGone={peer === errand?.departed}
            />
          );
          if (!errand)
            return (
              <Pressable
                key={peer}
                label={`Show peer ${peer}’s shortcuts`}
                onPress={() => setPicked(peer)}
              >
                {face}
              </Pressable>
            );
          return exits.includes(peer) ? (
            <Pressable
              key={peer}
              label={`Hop to peer ${peer}`}
              onPress={() => setHops([...hops, peer])}
            >
              {face}
            </Pressable>
          ) : (
            face
          );
        })}
      <At x={column} y={height / 2}>
        {errand ? (
          <g aria-live="polite">
            <Bubble
              y={-3 * font}
              size={font}
              max={(font > 13 ? 7 : 5.6) * font}
              hue={hue}
              text={reportOn(fate, errand, route)}
            />
            <Person id={asker} y={-0.7 * font} size={4.4 * font} mood={mood} />
            <Text
              y={2.7 * font}
              text={`Hops left: ${Math.max(0, MAX_HOPS - hops.length)}`}
              size={font}
            />
            {Array.from({ length: MAX_HOPS }, (_, i) => (
              <At
                key={i}
                x={2.1 * (i - 1) * font}
                y={4.5 * font}
                opacity={i < MAX_HOPS - hops.length ? 1 : 0.2}
              >
                <Emblem name="running-shoe" size={1.8 * font} />
              </At>
            ))}
          </g>
        ) : (
          <FingerTable facts={facts} owner={here} font={font} />
        )}
        {hops.length > 0 && (
          <At y={7.6 * font}>
            <Button label={action} onPress={restart} width={6.6 * font} height={40}>
              <Text text={action} hue="blue" size={font} />
            </Button>
          </At>
        )}
      </At>
      <Cheer when={isSolved} />
      <ExampleTag x={6} y={16} anchor="start" size={13} />
    </>
  );
}

function Picture(props: Props) {
  return <Ring key={props.facts.start} {...props} />;
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { start, tables } }) =>
    `Peer ${start} has shortcuts to peers ${[...new Set(tables[start])].join(", ")}.`,
  Picture,
} satisfies Drawing<Shortcuts>;
