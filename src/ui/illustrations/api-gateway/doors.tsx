/** A theater without a gateway, where the learner has one guard for two doors. */
import { useState } from "react";
import type { Doors } from "../../../protocols/api-gateway/examples.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  At,
  Bubble,
  EDGE,
  Emblem,
  ExampleTag,
  Mark,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Building, Carpet } from "./parts/Building.tsx";
import { Entrance } from "./parts/Cast.tsx";
import { Stand } from "./parts/Stand.tsx";

const DOORS = [
  { service: "tickets", intruder: "eve", y: 68, boast: "It’s free!" },
  { service: "films", intruder: "bot", y: 176, boast: "All mine!" },
];
const [MIDDLE, FLOOR] = [122, 224];
/** The wall's position, as a fraction of the width. */
const WALL = 0.4;
/** The places where the guard can stand, each with its button and its outcome. */
const POSTS = [
  { post: "tickets", label: "Guard\ntickets", result: "bot floods films through the other door." },
  { post: "films", label: "Guard\nfilms", result: "eve slips in through the other door." },
  {
    post: "gateway",
    label: "Build one\nentrance",
    result: "One guard now protects both services.",
  },
];
const GATE = { id: "g1", forwarded: 1, isShut: false, left: {} };

/** Draws the doors, the services, and where everyone ends up when the guard is at `post`. */
function Lobby({ post, hasGuard, width }: Doors & { post: string | undefined; width: number }) {
  const isWon = post === "gateway";
  const [wall, counter] = [WALL * width, width - 46];
  return (
    <>
      {DOORS.map(({ service, intruder, y, boast }) => {
        const isStopped = isWon || post === service;
        const isBot = intruder === "bot";
        return (
          <g key={service}>
            <Carpet from={[wall, isWon ? MIDDLE : y]} to={[counter, y]} width={22} />
            {!isWon && (
              <path
                d={`M${wall - 19} ${y + 28} v-40 a19 19 0 0 1 38 0 v40 Z`}
                strokeWidth={2}
                style={{ fill: isStopped ? SCENERY.stone : SCENERY.sun, stroke: EDGE }}
              />
            )}
            <Stand id={service} x={counter} y={y} width={80} height={68}>
              <Emblem
                name={isBot ? (isStopped ? "clapper-board" : "fire") : "admission-tickets"}
                size={34}
              />
            </Stand>
            <At x={isStopped ? wall - (isWon ? 76 : 62) : counter - 90} y={y}>
              {isBot ? (
                <Emblem name="robot" size={46} />
              ) : (
                <Person id={intruder} size={50} mood={isStopped ? "sad" : "happy"} />
              )}
              <Text y={34} text={intruder} size={13} />
              {isStopped ? (
                <Mark kind="cross" x={20} y={14} />
              ) : (
                <Bubble y={-27} text={boast} size={13} />
              )}
            </At>
          </g>
        );
      })}
      {isWon ? (
        <At x={wall} y={MIDDLE}>
          <Entrance gate={GATE} width={76} height={104} isHidden={false} isUndecided={false} />
        </At>
      ) : (
        hasGuard && (
          <At x={wall} y={DOORS.find(({ service }) => service === post)?.y ?? MIDDLE}>
            <Person look={3} size={46} shirt="gray" mood="worried" />
            <Emblem name="shield" x={13} y={14} size={26} />
          </At>
        )
      )}
      <At x={isWon ? (wall + counter) / 2 : 30} y={MIDDLE}>
        <Person id="alice" size={50} mood={isWon ? "happy" : "sad"} />
        {isWon && <Emblem name="admission-tickets" x={22} y={12} size={28} />}
        <Text y={34} text="alice" size={13} />
      </At>
    </>
  );
}

function Picture({ facts: { hasGuard }, width, height }: PictureProps<Doors>) {
  const [tried, setTried] = useState<readonly string[]>([]);
  const floor = hasGuard ? FLOOR : height;
  const post = hasGuard ? tried.at(-1) : undefined;
  const isWon = post === "gateway";
  const theater = (
    <>
      <Building width={width} height={floor} wall={WALL * width} half={30} />
      <ExampleTag x={6} y={16} anchor="start" size={13} />
      <At y={(floor - FLOOR) / 2}>
        <Lobby post={post} hasGuard={hasGuard} width={width} />
      </At>
    </>
  );
  if (!hasGuard) return theater;
  // The way out appears once the learner has seen both doors fail.
  const posts = POSTS.slice(0, tried.length < DOORS.length ? DOORS.length : POSTS.length);
  const pitch = width / POSTS.length;
  return (
    <>
      {theater}
      <Cheer when={isWon} />
      <g aria-live="polite">
        <Text
          x={width / 2}
          y={FLOOR + 14}
          text={POSTS.find((one) => one.post === post)?.result ?? "Two open doors, and one guard."}
          hue={isWon ? "good" : "bad"}
          size={14}
        />
      </g>
      {posts.map((one, i) => (
        <At key={one.post} x={width / 2 + pitch * (i - (posts.length - 1) / 2)} y={height - 25}>
          <Button
            label={one.label.replace("\n", " ")}
            width={pitch - 12}
            height={44}
            onPress={() => setTried([...tried.filter((old) => old !== one.post), one.post])}
          >
            <Text text={one.label} size={14} />
          </Button>
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [480, 300],
    [360, 300],
  ],
  describe: () =>
    "In this example, Tickets and Films each start with their own door. Eve walks in through one, and Bot through the other.",
  Picture,
} satisfies Drawing<Doors>;
