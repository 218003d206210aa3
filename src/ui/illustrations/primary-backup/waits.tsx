/** A timeline for each write: how long the client waits, when each server gets the photo, and how long it has only one copy. */
import type { Write } from "../../../lessons/primary-backup/waits.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Explained,
  FAINT,
  Head,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Photo } from "./parts/Photo.tsx";

/** Each mode's name, and how many backups it waits for. */
const MODES: Readonly<Record<string, readonly [name: string, backups: number]>> = {
  asynchronous: ["Asynchronous", 0],
  "semi-synchronous": ["Semi-synchronous", 1],
  synchronous: ["Synchronous", 2],
};
/** What waiting for this many backups promises about an acknowledged photo. */
const PROMISES = [
  { text: "1 crash can lose it", hue: "bad" },
  { text: "survives 1 crash", hue: "good" },
  { text: "survives 2 crashes", hue: "good" },
] as const;
/** The time that a timeline covers, in simulated µs. */
const SPAN = 1_050_000;
/** How long a client waits before looking impatient. */
const BRIEF = 395_000;
/** How long a client waits before dozing off. */
const DROWSY = 800_000;
/** `title`, `bar`, and `shelf` are the distances of a write's words, timeline, and photos from its top. `tag` is the width of a server's name. */
const WIDE = { margin: 62, title: 20, bar: 48, shelf: 110, photo: 44, tag: 22, size: 18 };
const NARROW = { margin: 38, title: 12, bar: 32, shelf: 69, photo: 30, tag: 19, size: 13 };

const seconds = (micros: number) => `${(micros / 1e6).toFixed(2).replace(/0$/, "")} s`;

function moodOf(waited: number, isSaved: boolean) {
  if (waited > DROWSY) return "asleep";
  return isSaved && waited < BRIEF ? "happy" : "neutral";
}

/** Returns when each server first got the photo, in order. */
const arrivalsOf = ({ hops, client }: Write) =>
  hops
    .flatMap(({ to, arrived }) => (to === client || arrived === null ? [] : [{ to, arrived }]))
    .toSorted((a, b) => a.arrived - b.arrived)
    .filter((one, _, all) => one === all.find(({ to }) => to === one.to));

function Picture({ facts: writes, width, height, time }: PictureProps<readonly Write[]>) {
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  const { margin, title, bar, shelf, photo: side, tag, size } = isWide ? WIDE : NARROW;
  const row = height / 3;
  const xOf = (at: number) => margin + (Math.min(at, SPAN) / SPAN) * (width - margin - 20);
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      {writes.map((write, i) => {
        const { op, client, mode, photo, began, saved, copied } = write;
        const now = Math.max(0, time - began);
        const [waited, safe] = [saved ?? now, copied ?? now];
        const [name, backups] = MODES[mode] ?? [mode, 0];
        const arrivals = arrivalsOf(write);
        // A photo moves to the right if an earlier one is in its way.
        const places = arrivals.map((_, j) =>
          Math.max(
            ...arrivals
              .slice(0, j + 1)
              .map(({ arrived }, k) => xOf(arrived) + (j - k) * (side + tag + 5)),
          ),
        );
        const room = xOf(safe) - xOf(waited);
        const awaited = places[backups];
        // The confirmation's arrow climbs at the pace at which the photo came, and it follows the current time.
        const climb = saved === null ? Math.min(1, now / (arrivals[backups]?.arrived ?? 1) - 1) : 1;
        const [low, high] = [shelf - side / 2, bar + 0.8 * size];
        return (
          <At key={`${client} ${op}`} y={i * row}>
            {i > 0 && <path d={`M0 -2 H${width}`} style={{ stroke: FAINT }} />}
            <Head
              id={client}
              x={margin / 2}
              y={bar - 8}
              size={0.62 * margin}
              mood={moodOf(waited, saved !== null)}
            />
            <Text
              x={margin}
              y={title}
              anchor="start"
              text={`${name}: ${client} waits${isForChild ? "" : ` ${seconds(waited)}`}`}
              size={size}
            />
            <Arrow from={[margin, bar]} to={[width - 10, bar]} width={1.5} />
            {i === 0 && (
              <Text
                x={width - 12}
                y={isWide ? bar + 16 : title}
                anchor="end"
                text="time →"
                hue="gray"
                size={13}
              />
            )}
            {saved !== null && !isForChild && (
              <Chip
                x={width - 10}
                y={isWide ? title - 2 : shelf + 26}
                anchor="end"
                {...PROMISES[backups]!}
                size={isWide ? 16 : 13}
              />
            )}
            {arrivals.map(({ to, arrived }, j) => (
              <path
                key={to}
                d={`M${xOf(arrived)} ${bar} v${0.7 * size} L${places[j]} ${low}`}
                strokeWidth={2}
                style={{ fill: "none", stroke: color(j === 0 ? "orange" : "blue") }}
              />
            ))}
            {safe > waited && (
              <>
                <path
                  d={`M${xOf(waited)} ${bar} H${xOf(safe)}`}
                  strokeWidth={0.7 * size}
                  style={{ stroke: color("bad") }}
                />
                {room > (isWide ? 100 : 60) && (
                  <Text
                    x={xOf(waited) + 10}
                    y={bar + size + 1}
                    anchor="start"
                    hue="bad"
                    text={
                      room > 160 && !isForChild ? `1 copy for ${seconds(safe - waited)}` : "1 copy"
                    }
                    size={isWide ? 14 : 13}
                  />
                )}
              </>
            )}
            <path
              d={`M${margin} ${bar} H${xOf(waited)}`}
              strokeWidth={0.7 * size}
              style={{ stroke: color("orange") }}
            />
            {awaited !== undefined && (saved !== null || xOf(now) > awaited) && (
              <Arrow
                from={[awaited, low]}
                to={[xOf(waited), low + climb * (high - low)]}
                hue="good"
                isDashed
              />
            )}
            {arrivals.map(({ to }, j) => (
              <At key={to} x={places[j]!} y={shelf}>
                <Photo photo={photo} size={side} />
                <At x={-(side + tag) / 2}>
                  {isForChild ? (
                    <Head id={to} size={tag} />
                  ) : (
                    <Explained as="Copy: its line points to when this server got the photo">
                      <Chip
                        text={to}
                        hue={j === 0 ? "orange" : "blue"}
                        look="solid"
                        size={isWide ? 15 : 13}
                      />
                    </Explained>
                  )}
                </At>
              </At>
            ))}
            {saved !== null && (
              <Chip
                x={xOf(saved) + 6}
                y={bar}
                anchor="end"
                text="Saved"
                hue="good"
                look="solid"
                size={isWide ? 16 : 13}
              />
            )}
          </At>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts
      .map(
        ({ mode, saved }) =>
          `The ${mode} write ${saved === null ? "is waiting" : `took ${seconds(saved)}`}.`,
      )
      .join(" ") || "There are no writes yet.",
  Picture,
} satisfies Drawing<readonly Write[]>;
