/** What the gateway consults. The origin is the panel's top left corner. */
import type { Theater } from "../../../../protocols/api-gateway/theater.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Emblem,
  Envelope,
  hueOf,
  Mark,
  Text,
  tint,
  useEnvironment,
  type PictureProps,
} from "../../kit/index.ts";
import { FullLog } from "./FullLog.tsx";
import { KeyCheck, ValidKeys } from "./KeyCheck.tsx";
import { Buckets, Meters, Windows } from "./Limiters.tsx";

type Props = PictureProps<Theater>;

const PATHS = [
  { path: "tickets", emblem: "admission-tickets" },
  { path: "films", emblem: "clapper-board" },
];
const PER_ROW = 20;
const MOST_DOTS = 3 * PER_ROW;

/** Draws the routing table, with the latest request's entry marked. The lab lists the valid keys too. */
function Lists({ facts: { keys, visits, isLab }, width, height }: Props) {
  const { isForChild } = useEnvironment();
  const client = "eve" in visits ? "eve" : "alice";
  const visit = visits[client];
  const isRouted = visit?.status !== "silence" && visit?.forwardedAt !== undefined;
  const size = width > 500 ? 17 : 13;
  const yOf = (row: number): number => height * (0.15 + 0.235 * row);
  const hasRequest = !isLab && width > 500 && !isForChild;
  const tableX = (isLab || hasRequest ? 0.68 : 0.5) * width;
  return (
    <>
      {isLab && (
        <At x={0.2 * width}>
          <ValidKeys keys={keys} height={height} size={size} />
        </At>
      )}
      {hasRequest && (
        <At x={0.24 * width}>
          <Text y={yOf(0)} text="alice’s request" size={size} />
          <At y={yOf(1.85)} opacity={visit ? 1 : 0.3}>
            <Envelope x={-56} size={64} hue={hueOf("alice")} />
            {visit && (
              <Chip
                x={-14}
                anchor="start"
                text={`“/${visit.path}”`}
                hue={hueOf("alice")}
                look="solid"
                size={size}
              />
            )}
          </At>
        </At>
      )}
      {hasRequest && isRouted && (
        <Arrow
          from={[0.38 * width, yOf(1.85)]}
          to={[tableX - 7.4 * size, yOf(visit.path === "tickets" ? 1.2 : 2.5)]}
          hue="good"
          width={4}
        />
      )}
      <Text x={tableX} y={yOf(0)} text="Where each path goes" size={size} />
      {PATHS.map(({ path, emblem }, i) => {
        const isTaken = isRouted && visit?.path === path;
        const hue = !isTaken ? "gray" : client === "eve" ? "bad" : "good";
        const look = isTaken ? "solid" : "soft";
        return (
          <At key={path} x={tableX} y={yOf(1.2 + 1.3 * i)}>
            {isForChild ? (
              <Emblem name={emblem} x={-2.6 * size} size={1.8 * size} />
            ) : (
              <Chip
                x={-1.5 * size}
                anchor="end"
                text={`“/${path}”`}
                hue={hue}
                look={look}
                size={size}
              />
            )}
            <Arrow from={[-size, 0]} to={[size, 0]} hue={hue} />
            <Chip x={1.5 * size} anchor="start" text={path} hue={hue} look={look} size={size} />
          </At>
        );
      })}
    </>
  );
}

/** Draws a dot for each request that each version answered or failed, or a smaller number in the same proportion. */
function Versions({ facts: { booths, canary }, width, height }: Props) {
  const pitch = (0.44 * width) / PER_ROW;
  return booths.slice(1).map(({ id, ok, failed }, i) => {
    const share = i === 0 ? 100 - canary! : canary!;
    const size = width > 500 ? 17 : 13;
    const dots = Math.min(ok + failed, MOST_DOTS);
    const isEmpty = dots === 0;
    return (
      <At key={id} x={width * (0.25 + 0.5 * i)}>
        <Text
          y={0.15 * height}
          text={`${id}: ${i === 0 || share > 0 ? `gets ${share}%` : "rolled back"}`}
          size={size}
        />
        <rect
          x={-10.3 * pitch}
          y={0.35 * height - 0.75 * pitch}
          width={20.6 * pitch}
          height={3.8 * pitch}
          rx={6}
          style={{ fill: tint("gray", 0.12) }}
        />
        {Array.from({ length: dots }, (_, n) => (
          <Mark
            key={n}
            x={pitch * ((n % PER_ROW) - 9.5)}
            y={0.35 * height + 1.15 * pitch * Math.floor(n / PER_ROW)}
            size={pitch}
            kind={(dots - 1 - n) * (ok + failed) < failed * dots ? "cross" : "check"}
          />
        ))}
        <Chip
          y={0.85 * height}
          text={isEmpty ? "no results yet" : `${failed} of ${ok + failed} failed`}
          hue={isEmpty ? "gray" : failed > 0 ? "bad" : "good"}
          size={size}
        />
      </At>
    );
  });
}

/** Draws how many requests each key has sent through a gateway that has no limit. */
function Unlimited({ facts: { bursts }, width, height }: Props) {
  const size = width > 500 ? 17 : 13;
  const rows = ["alice", "bot"].map((client) => ({
    client,
    count: bursts.reduce((sum, one) => sum + (one.client === client ? one.count : 0), 0),
  }));
  const unit = (width - 9 * size) / Math.max(250, ...rows.map(({ count }) => count));
  return (
    <>
      <Text x={width / 2} y={0.17 * height} text="No limit: everything gets in" size={size} />
      {rows.map(({ client, count }, i) => (
        <At key={client} x={4.5 * size} y={(0.46 + 0.31 * i) * height}>
          <Text x={-8} anchor="end" text={client} size={size} />
          <rect
            y={-0.8 * size}
            width={unit * count}
            height={1.6 * size}
            rx={3}
            style={{ fill: color(hueOf(client)) }}
          />
          <Text x={unit * count + 8} anchor="start" text={String(count)} size={size} />
        </At>
      ))}
    </>
  );
}

/** Draws the part of the gateway's state that matters under the run's settings. */
export function Desk(props: Props) {
  const { canary, limiter, visits, keys, bursts, gates, isLab } = props.facts;
  const { isChallenge } = useEnvironment();
  const eve = visits["eve"]?.status;
  const isEveRefused = eve === "401" && bursts.length === 0 && props.deciding === null;
  const isAboutKeys = isLab ? keys === null : eve === "waiting" || eve === "200" || isEveRefused;
  if (canary !== null) return <Versions {...props} />;
  if (limiter === null && !isLab && bursts.some(({ client }) => client === "bot"))
    return <Unlimited {...props} />;
  if (limiter === null || isAboutKeys)
    return !isLab && (eve !== undefined || !keys) ? <KeyCheck {...props} /> : <Lists {...props} />;
  if (limiter === "bucket") return <Buckets {...props} />;
  const isOneFlood = gates.length === 1 && bursts.length === 1 && bursts[0]!.client === "bot";
  if (limiter === "log" && isOneFlood && !isChallenge) return <FullLog {...props} />;
  return isLab ? <Meters {...props} /> : <Windows {...props} />;
}
