/** The backups' distance from the primary, and what it costs: nearby ones share its flood, and distant ones slow the upload. */
import type { Write } from "../../../lessons/primary-backup/waits.ts";
import {
  along,
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  Handle,
  Person,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { House } from "./parts/House.tsx";
import { Photo } from "./parts/Photo.tsx";
import { LIMIT, Trips } from "./parts/Trips.tsx";

/** Backups with a shorter delay than this, in simulated µs, are in the flood zone. The toy's goals in lesson.md match it. */
const SAFE = 60_000;
const [NEAREST, FARTHEST] = [10_000, 240_000];
/** `client` and `primary` are horizontal centers, and `near` and `far` are the limits of the backups' center. */
const WIDE = { ground: 246, house: 72, client: 52, primary: 164, near: 284, far: 640, size: 16 };
const NARROW = { ground: 170, house: 40, client: 26, primary: 82, near: 148, far: 324, size: 13 };

function Picture({ facts, width, height, time }: PictureProps<readonly Write[]>) {
  const { dialFor, isForChild } = useEnvironment();
  const { ground, house, client, primary, near, far, size } = width > 500 ? WIDE : NARROW;
  const write = facts.find(({ photo }) => photo === "Wedding");
  const delay = dialFor("set delay")?.value ?? SAFE;
  const isSafe = delay >= SAFE;
  // The square root spreads out the short delays.
  const xOf = (value: number) =>
    near +
    ((far - near) * (Math.sqrt(value) - Math.sqrt(NEAREST))) /
      (Math.sqrt(FARTHEST) - Math.sqrt(NEAREST));
  const backups = xOf(delay);
  // The shore is at the left wall of backups that are barely safe. The water spreads to any that are closer.
  const shore = isSafe ? xOf(SAFE) - 1.02 * house : Math.max(xOf(SAFE), backups + 1.3 * house);
  const [start, end] = [primary - 0.55 * house, shore - 0.2 * house];
  const level = ground - (isSafe ? 0.3 : 0.55) * house;
  const waves = Math.round((end - start) / 22);
  const wave = (end - start) / waves;
  const roof = ground - 1.55 * house;
  const places: Readonly<Record<string, Point>> = {
    c1: [client, roof + 0.3 * house],
    n1: [primary, roof],
    n2: [backups - 0.52 * house, roof],
    n3: [backups + 0.52 * house, roof],
  };
  const hops = write?.hops ?? [];
  const has = (id: string) => hops.some(({ to, arrived }) => to === id && arrived !== null);
  // The two backups are equally far away, so one message stands for both.
  const isDrawn = (id: string) => id in places && id !== "n3";
  const flying = hops.find(
    ({ from, to, arrived }) => arrived === null && isDrawn(from) && isDrawn(to),
  );
  const bendOf = (from: string, to: string) =>
    (places[from]![0] < places[to]![0] ? 1 : -1) * 0.25 * house;
  const now = write ? time - write.began : 0;
  const traveler =
    write &&
    flying &&
    along(
      places[flying.from]!,
      places[flying.to]!,
      Math.min(
        1,
        (now - flying.sent) / ([flying.from, flying.to].includes("c1") ? write.trip : delay),
      ),
      bendOf(flying.from, flying.to),
    );
  const isReply = flying?.to === "c1" || flying?.from === "n2";
  const isQuick = (write?.saved ?? Infinity) <= LIMIT;
  const road = ground + 0.9 * size;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Scenery width={width} height={ground + 12} rx={12} fill={SCENERY.sky} />
      <Scenery y={ground} width={width} height={3.4 * size} fill={SCENERY.grass} />
      <Emblem
        name="cloud-with-lightning-and-rain"
        x={primary}
        y={ground - 2.45 * house}
        size={1.05 * house}
      />
      <Chip
        x={width - 12}
        y={1.6 * size}
        anchor="end"
        text={isSafe ? "The backups would stay dry" : "A flood could take every copy!"}
        hue={isSafe ? "good" : "bad"}
        look="solid"
        size={size}
      />
      {/* An ExampleTag would disown the waits too, which come from the run. */}
      <Explained
        as="Imagined flood: only the messages and the wait are simulated"
        forChild="Pretend flood: we made the water up"
      >
        <Chip
          x={8}
          y={1.6 * size}
          anchor="start"
          text={isForChild ? "Pretend flood" : "Imagined flood"}
          size={13}
        />
      </Explained>
      <Person
        id="c1"
        x={client}
        y={ground - 0.52 * house}
        size={1.1 * house}
        mood={isSafe ? (isQuick ? "happy" : "neutral") : "worried"}
      />
      {["n1", "n2", "n3"].map((id) => (
        <At key={id} x={places[id]![0]} y={ground}>
          <House
            id={id}
            isPrimary={id === "n1"}
            photo={has(id) ? write?.photo : undefined}
            size={house}
          />
        </At>
      ))}
      <path
        d={`M${start - 0.2 * house} ${ground} Q${start} ${ground} ${start} ${level} ${`q${wave / 2} 10 ${wave} 0 `.repeat(waves)} Q${end} ${ground} ${shore} ${ground} Z`}
        fillOpacity={0.7}
        strokeWidth={2}
        style={{ fill: SCENERY.water, stroke: color("blue") }}
      />
      <path
        d={`M${primary} ${road} H${backups}`}
        strokeWidth={6}
        style={{ stroke: EDGE, opacity: 0.5 }}
      />
      <Text x={primary} y={road + 1.5 * size} text="flood zone" hue="blue" size={size} />
      <Text
        x={Math.max(backups, primary + 6 * size)}
        y={road + 1.5 * size}
        text={isForChild ? "helpers" : `${Math.round(delay / 1000)} ms away`}
        size={size}
      />
      {write && flying && traveler && (
        <At x={traveler[0]} y={traveler[1]}>
          {isReply ? (
            <Chip
              text={flying.to === "c1" ? "Saved" : "got it"}
              hue={flying.to === "c1" ? "good" : "blue"}
              look="solid"
              size={size}
            />
          ) : (
            <Photo photo={write.photo} size={0.6 * house} />
          )}
        </At>
      )}
      <At y={ground + 3.4 * size}>
        <Trips
          write={write}
          delay={delay}
          now={now}
          width={width}
          height={height - ground - 3.4 * size}
          size={size}
        />
      </At>
      <Handle setting="set delay" at={(value) => [xOf(value), road]} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe({ facts }) {
    const saved = facts.at(-1)?.saved;
    return `n1 is in a flood zone that ends ${SAFE / 1000} ms away.${saved ? ` The last upload took ${Math.round(saved / 1000)} ms.` : ""}`;
  },
  Picture,
} satisfies Drawing<readonly Write[]>;
