/** Where a write is when each policy says "done," and what a crash leaves. The runs of scenes 2 and 9 check each claim. */
import { useState } from "react";
import { Button } from "../kit/Button.tsx";
import {
  Arrow,
  At,
  Chip,
  ExampleTag,
  hueOf,
  Person,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Burst, Chalkboard, Dish, Kitchen } from "./parts/Props.tsx";

const POLICIES = [
  { name: "Cache-aside", ms: 40, isCached: false, isOnDisk: true },
  { name: "Write-through", ms: 40, isCached: true, isOnDisk: true },
  { name: "Write-back", ms: 20, isCached: true, isOnDisk: false },
] as const;

const WIDE = { font: 19, body: 80, dish: 56, board: 310, slate: 130, kitchen: 520, footer: 58 };
const NARROW = { font: 13, body: 54, dish: 36, board: 148, slate: 82, kitchen: 264, footer: 48 };

interface RowProps {
  readonly policy: (typeof POLICIES)[number];
  readonly isCrashed: boolean;
  readonly width: number;
  readonly height: number;
}

/** Draws a write's route from the writer to the cache and the database. */
function Row({ policy: { name, ms, isCached, isOnDisk }, isCrashed, width, height }: RowProps) {
  const { font, body, dish, board, slate, kitchen } = width > 500 ? WIDE : NARROW;
  const isLost = isCrashed && !isOnDisk;
  const [start, counter] = [body + 12, width - kitchen - 10];
  const route = isCached ? height - 32 : height - 11;
  const arrow = { hue: hueOf("spaghetti"), width: 3.5 };
  return (
    <>
      <rect
        width={width}
        height={height}
        rx={12}
        style={{ fill: isLost ? tint("bad", 0.2) : SCENERY.sky }}
      />
      <Text x={10} y={font + 2} anchor="start" text={name} size={font + 2} />
      <Person
        look={3}
        x={8 + body / 2}
        y={height - body / 2 - 4}
        size={body}
        mood={isLost ? "sad" : "happy"}
      />
      <Chalkboard x={board} y={5} width={slate} height={height - 26} isDown={isCrashed}>
        {isCrashed ? (
          <Burst y={8} size={0.9 * dish} />
        ) : isCached ? (
          <Dish y={7} dish="spaghetti" size={dish} />
        ) : (
          <Text y={7} text="empty" size={font} weight={500} />
        )}
      </Chalkboard>
      <Kitchen
        x={kitchen}
        y={5}
        width={counter}
        height={height - 10}
        isDown={false}
        mood={isLost ? "worried" : "happy"}
      >
        <Dish x={-0.16 * counter} y={12} dish={isOnDisk ? "spaghetti" : "soup"} size={1.2 * dish} />
      </Kitchen>
      {isCrashed ? (
        <Chip
          x={(start + board) / 2 - 4}
          y={0.62 * height}
          text={isLost ? "Write lost!" : "Safe"}
          hue={isLost ? "bad" : "good"}
          look={isLost ? "solid" : "soft"}
          size={font}
        />
      ) : (
        <>
          <Text x={(start + board) / 2} y={route - font - 2} text={`${ms} ms`} size={font} />
          <Arrow from={[start, route]} to={[(isCached ? board : kitchen) - 5, route]} {...arrow} />
          {isCached && isOnDisk && (
            <Arrow from={[board + slate + 4, route]} to={[kitchen - 4, route]} {...arrow} />
          )}
          {!isOnDisk && (
            <Text
              x={(board + slate + kitchen) / 2}
              y={0.5 * height}
              text={"not\nyet"}
              hue="warning"
              size={font}
            />
          )}
        </>
      )}
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [isCrashed, setIsCrashed] = useState(false);
  const { font, footer } = width > 500 ? WIDE : NARROW;
  const pitch = (height - footer) / POLICIES.length;
  const action = isCrashed ? "Rewind" : "Crash the caches";
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      <g aria-live="polite">
        {POLICIES.map((policy, i) => (
          <At key={policy.name} y={pitch * i}>
            <Row policy={policy} isCrashed={isCrashed} width={width} height={pitch - 4} />
          </At>
        ))}
      </g>
      <At x={width / 2} y={height - footer / 2 - 2}>
        <Button
          label={action}
          width={12 * font}
          height={44}
          onPress={() => setIsCrashed(!isCrashed)}
        >
          <Text text={action} hue="blue" size={font + 2} />
        </Button>
      </At>
      <ExampleTag x={width - 8} y={height - footer / 2} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    POLICIES.map(
      ({ name, ms, isCached, isOnDisk }) =>
        `${name}: a write’s messages take ${ms} ms, the next read ${isCached ? "hits" : "misses"}, and a cache crash leaves ${isOnDisk ? "spaghetti" : "soup"}.`,
    ).join(" "),
  Picture,
} satisfies Drawing<null>;
