/** A space-time diagram of each write, which marks the client's wait and the time that the photo has only one copy. */
import type { Write } from "../../../lessons/primary-backup/illustrations.ts";
import {
  Arrow,
  At,
  color,
  FAINT,
  Handle,
  Head,
  hueOf,
  Mark,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Photo } from "./parts/Photo.tsx";

const TRACKS = ["c1", "n1", "n2", "n3"];
const MODES: Readonly<Record<string, string>> = {
  asynchronous: "Async",
  "semi-synchronous": "Semi-sync",
  synchronous: "Sync",
};
/** The least time that a write's panel covers, in simulated µs. */
const SPAN = 900_000;

const seconds = (micros: number) => `${(micros / 1e6).toFixed(2).replace(/0$/, "")} s`;

function Picture({ facts: writes, width, height, time, messages }: PictureProps<readonly Write[]>) {
  const { isForChild, dialFor } = useEnvironment();
  const isTall = height > 200;
  const last = writes.at(-1);
  // Only a primary that waits for a backup sends its update as soon as the request arrives.
  const dial = last?.mode === "semi-synchronous" ? dialFor("set delay") : null;
  const [top, bottom] = isTall ? [0.27 * height, 0.86 * height] : [32, height - (dial ? 38 : 14)];
  const margin = isTall ? 48 : 34;
  const trackOf = (id: string) => top + (Math.max(0, TRACKS.indexOf(id)) * (bottom - top)) / 3;
  const panel = (width - margin) / Math.max(1, writes.length);
  const isRoomy = isTall && width > 500;
  const photoSize = isRoomy ? 32 : 20;
  const span = Math.max(
    SPAN,
    ...writes.flatMap(({ hops }) => hops.map((hop) => hop.arrived ?? hop.sent)),
  );
  const xOf = (at: number) => 6 + (Math.min(at, span) / span) * (panel - (isTall ? 24 : 12));
  return (
    <>
      {dial && last && (
        <At x={margin}>
          <rect
            x={xOf(last.trip)}
            y={trackOf("n1")}
            width={xOf(last.trip + dial.value) - xOf(last.trip)}
            height={height - 14 - trackOf("n1")}
            style={{ fill: tint("blue", 0.2) }}
          />
          <path
            d={`M${xOf(last.trip)} ${height - 14} H${xOf(last.trip + dial.value)}`}
            strokeWidth={7}
            style={{ stroke: color("blue") }}
          />
          <Text
            x={xOf(last.trip + dial.stops.at(-1)!) + 18}
            y={height - 14}
            anchor="start"
            text={isForChild ? "travel time" : `average delay: ${dial.format(dial.value)}`}
            hue="blue"
          />
          <Handle setting="set delay" at={(delay) => [xOf(last.trip + delay), height - 14]} />
        </At>
      )}
      {TRACKS.map((id) => (
        <At key={id} y={trackOf(id)}>
          <path d={`M${margin} 0 H${width}`} strokeWidth={2} style={{ stroke: FAINT }} />
          {id === "c1" || isForChild ? (
            <Head id={id} x={margin / 2} size={isTall ? 34 : 22} mood="neutral" />
          ) : (
            <Text x={margin / 2} text={id} size={isTall ? 24 : 16} />
          )}
        </At>
      ))}
      {isTall && <Text x={width - 4} y={height - 10} anchor="end" text="time →" hue="gray" />}
      {writes.map(({ op, client, mode, photo, began, hops, saved, copied }, i) => {
        const now = Math.max(0, time - began);
        const [waited, safe] = [saved ?? now, copied ?? now];
        return (
          <At key={`${client} ${op}`} x={margin + i * panel}>
            {isTall && (
              <Text
                x={6}
                y={0.08 * height}
                anchor="start"
                text={MODES[mode] ?? mode}
                size={isRoomy ? 22 : 15}
              />
            )}
            {safe > waited && (
              <>
                <rect
                  x={xOf(waited)}
                  y={top}
                  width={xOf(safe) - xOf(waited)}
                  height={bottom - top}
                  style={{ fill: tint("bad", 0.22) }}
                />
                <Text
                  x={xOf(waited) + (isTall ? 4 : 16)}
                  y={(top + trackOf("n1")) / 2}
                  anchor="start"
                  hue="bad"
                  text={isTall ? "only\n1 copy" : `only 1 copy for ${seconds(safe - waited)}`}
                  size={isRoomy ? 17 : 13}
                />
              </>
            )}
            <path
              d={`M6 ${top} H${xOf(waited)}`}
              strokeWidth={9}
              style={{ stroke: color("warning") }}
            />
            <Text
              x={2}
              y={top - 21}
              anchor="start"
              text={`waits ${seconds(waited)}`}
              hue="warning"
              size={isRoomy ? 18 : 14}
            />
            {hops.map(({ from, to, sent, arrived }, j) => {
              const isPhoto = TRACKS.indexOf(from) < TRACKS.indexOf(to);
              const flight = messages.find(
                (one) => one.fate === "flying" && one.from === from && one.to === to,
              );
              const share = arrived === null ? (flight?.progress ?? 0) : 1;
              const end = [
                xOf(arrived ?? now),
                trackOf(from) + share * (trackOf(to) - trackOf(from)),
              ] as const;
              return (
                share > 0.1 && (
                  <g key={j}>
                    <Arrow
                      from={[xOf(sent), trackOf(from)]}
                      to={end}
                      hue={isPhoto ? hueOf(photo) : to === client ? "good" : "gray"}
                      isDashed={!isPhoto && to !== client}
                      width={isRoomy ? 3 : 2}
                    />
                    {isPhoto && (
                      <Photo
                        photo={photo}
                        x={end[0] - (isRoomy ? photoSize / 2 + 4 : 0)}
                        y={end[1] + (isTall ? photoSize / 2 : 0)}
                        size={photoSize}
                      />
                    )}
                  </g>
                )
              );
            })}
            {saved !== null && (
              <Mark kind="check" x={xOf(saved)} y={top} size={isRoomy ? 24 : 18} />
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
    [720, 170],
    [360, 150],
    [360, 115],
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
