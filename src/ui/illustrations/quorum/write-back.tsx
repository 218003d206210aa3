/** The learner repairs replicas before answering Bob, and then Carol reads the stalest quorum that is left. */
import { useState } from "react";
import {
  At,
  Bubble,
  Chip,
  color,
  Emblem,
  ExampleTag,
  Head,
  hueOf,
  Machine,
  Panel,
  Person,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button, Pressable } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Landmark, Postcard, Outskirts } from "./parts/City.tsx";
import { Countryside, ROAD } from "./parts/Countryside.tsx";
import { readAfter, SHOPS } from "./parts/repairs.ts";
import { runsOf } from "./parts/runs.ts";

const VERDICTS = {
  stale: { text: "Too soon! A whole read quorum has Rome.", hue: "bad" },
  safe: { text: "Just right! Every read quorum finds Oslo.", hue: "good" },
  slow: { text: "Safe, but Bob waited longer than he had to.", hue: "warning" },
} as const;

interface RoadProps {
  /** Where Carol's parcel went, if she has read the address. */
  readonly sentTo: string | null;
  readonly width: number;
  readonly size: number;
}

/** Draws the two cities on the ground, which is at the origin. */
function Road({ sentTo, width, size }: RoadProps) {
  const xOf = (city: string | null) =>
    width * (city === null ? 0.08 : city === "Rome" ? 0.33 : 0.75);
  return (
    <>
      <Countryside width={width} sky={size} />
      {["Rome", "Oslo"].map((city) => (
        <At key={city} x={xOf(city)}>
          <Outskirts city={city} size={size} />
          <Landmark city={city} y={-0.33 * size} size={size} />
          <Chip y={10} text={city} hue={hueOf(city)} look="solid" size={13} />
        </At>
      ))}
      {sentTo === "Rome" && (
        <At x={xOf("Rome") + 0.78 * size} y={-0.24 * size}>
          <Emblem name="cat" size={0.58 * size} />
          {width > 500 && <Bubble x={24} y={-10} side="right" text={"Wrong\nhouse!"} hue="bad" />}
        </At>
      )}
      <Person
        id="c1"
        x={xOf("Oslo") + 0.8 * size}
        y={-0.3 * size}
        size={0.68 * size}
        mood={sentTo === null ? "neutral" : sentTo === "Oslo" ? "happy" : "sad"}
      />
      <At x={xOf(sentTo) - (sentTo === null ? 0 : 0.75 * size)} y={-0.2 * size}>
        <Emblem name="package" size={0.55 * size} />
      </At>
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [round, setRound] = useState(0);
  const [fresh, setFresh] = useState<readonly number[]>([0]);
  const [isAnswered, setAnswered] = useState(false);
  const shop = SHOPS[round]!;
  const reading = isAnswered ? readAfter(shop, fresh) : null;
  const isSafe = reading?.verdict === "safe";
  const isWon = isSafe && round === SHOPS.length - 1;
  const sentTo = reading && (reading.verdict === "stale" ? "Rome" : "Oslo");
  const isWide = width > 500;
  const [size, person, tall] = isWide ? [17, 62, 120] : [13, 40, 88];
  const [peopleY, replicaY, trayY, noteY] = isWide ? [74, 186, 272, 322] : [58, 132, 196, 240];
  const left = isWide ? 96 : 30;
  const step = (width - left - (isWide ? left : 4)) / shop.n;
  const body = Math.min(120, step - 8);
  const xOf = (i: number) => left + (i + 0.5) * step;
  const cityAt = (i: number) => (fresh.includes(i) ? "Oslo" : "Rome");
  const action = reading ? (isSafe ? "Next round" : "Retry round") : "Answer Bob";

  function proceed(): void {
    setAnswered(!isAnswered);
    if (isAnswered) setFresh([0]);
    if (isSafe) setRound(round + 1);
  }

  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.paper }} />
      <ExampleTag x={width - 10} y={18} anchor="end" size={13} />
      <Text
        x={12}
        y={18}
        anchor="start"
        text={`Round ${round + 1} of ${SHOPS.length}: N = ${shop.n}, R = ${shop.r}`}
        size={size + 1}
      />
      <At x={0.7 * person} y={peopleY}>
        <Person
          id="c2"
          size={person}
          mood={reading ? (reading.verdict === "slow" ? "asleep" : "happy") : "neutral"}
        />
        <Bubble
          x={0.45 * person}
          side="right"
          text={reading ? "Oslo!" : isWide ? "Which city?" : "Where?"}
          size={size}
        />
      </At>
      <At x={width - 0.7 * person} y={peopleY}>
        <Person id="c3" size={person} mood={sentTo === "Rome" ? "sad" : "happy"} />
        <Bubble
          x={-0.45 * person}
          side="left"
          text={sentTo ? `${sentTo}!` : "I’m next."}
          hue={sentTo ? hueOf(sentTo) : undefined}
          size={size}
        />
      </At>
      {!isWon && (
        <At x={width / 2} y={peopleY}>
          <Button label={action} width={7.4 * size} height={2.8 * size} onPress={proceed}>
            <Text text={action} size={size} />
          </Button>
        </At>
      )}
      {Array.from({ length: shop.n }, (_, i) => (
        <At key={i} x={xOf(i)} y={replicaY}>
          <Machine id={`n${i + 1}`} width={body} height={tall} isDown={false}>
            <Postcard city={cityAt(i)} y={-0.12 * tall} size={0.52 * tall} />
            <Text y={0.22 * tall} text={cityAt(i)} hue={hueOf(cityAt(i))} size={size} />
          </Machine>
          {!reading && !fresh.includes(i) && (
            <Pressable label={`Repair ${"ABCDE"[i]}`} onPress={() => setFresh([...fresh, i])}>
              <rect x={-body / 2} y={-tall / 2} width={body} height={tall} fillOpacity={0} />
              <At y={trayY - replicaY}>
                <Panel x={-body / 2} y={-size - 1} width={body} height={2 * size + 2} hue="blue" />
                <Text text="Repair" size={size} />
              </At>
            </Pressable>
          )}
        </At>
      ))}
      {reading && (
        <At y={trayY}>
          <Head id="c3" x={18} size={1.6 * size} mood="neutral" />
          {isWide && <Text x={38} anchor="start" text={`R = ${shop.r}`} hue="blue" size={15} />}
          <path
            d={`M${left} 0 H${left + shop.n * step}`}
            strokeWidth={2}
            strokeDasharray="1 6"
            style={{ stroke: color("blue") }}
          />
        </At>
      )}
      {runsOf(reading?.quorum ?? []).map(([first, last]) => (
        <rect
          key={first}
          x={xOf(first) - body / 2}
          y={trayY - size - 1}
          width={(last - first) * step + body}
          height={2 * size + 2}
          rx={9}
          strokeWidth={2.2}
          style={{ fill: tint("blue", 0.45), stroke: color("blue") }}
        />
      ))}
      {reading?.quorum.map((i) => (
        <At key={i} x={xOf(i)} y={trayY}>
          <Chip
            text={cityAt(i)}
            hue={hueOf(cityAt(i))}
            look={cityAt(i) === sentTo ? "solid" : "gone"}
            size={13}
          />
        </At>
      ))}
      <g aria-live="polite">
        <At x={width / 2} y={noteY}>
          {reading ? (
            <Chip {...VERDICTS[reading.verdict]} look="solid" size={size} />
          ) : (
            <Text text={`Carol could read any ${shop.r} of these replicas.`} size={size} />
          )}
        </At>
      </g>
      <At y={height - ROAD}>
        <Road sentTo={sentTo} width={width} size={isWide ? 74 : 46} />
      </At>
      <Cheer when={isWon} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example: only n1 has Oslo. Repair as few replicas as you can, and then answer Bob. Carol reads any R replicas right after that.",
  Picture,
} satisfies Drawing<null>;
