/** The theater with two checks, each of which the learner puts at the gateway or at the ticket booth. */
import { useState } from "react";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  At,
  Chip,
  EDGE,
  Emblem,
  ExampleTag,
  Machine,
  Person,
  SCENERY,
  SURFACE,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Building } from "./parts/Building.tsx";
import { Entrance } from "./parts/Cast.tsx";
import { problemWith, visitsWith, type Checks } from "./parts/checks.ts";

const [MIDDLE, FLOOR] = [114, 212];
const CHECKS = [
  { check: "key", emblem: "key", question: "Valid key?" },
  { check: "owner", emblem: "identification-card", question: "Your ticket?" },
] as const;
const POSTS = [
  { post: "g1", name: "Gateway" },
  { post: "tickets", name: "Tickets" },
] as const;
const CALLERS = [
  { id: "bot", y: 32, prize: "admission-tickets" },
  { id: "alice", y: 100, prize: "admission-tickets" },
  { id: "eve", y: 168, prize: "clapper-board" },
] as const;
const BOOTHS = [
  { id: "tickets", y: 48, emblem: "ledger", holds: "owners" },
  { id: "films", y: 172, emblem: "clapper-board", holds: null },
];

/** Draws the machines with their checks, and where each caller ends up. */
function Lobby({ checks, width }: { readonly checks: Checks; readonly width: number }) {
  const [wall, counter] = [0.36 * width, width - 48];
  const visits = visitsWith(checks);
  const forwarded = Object.values(visits).filter(({ isInside }) => isInside).length;
  return (
    <>
      <Building width={width} height={FLOOR} wall={wall} half={30} />
      {BOOTHS.map(({ id, y, emblem, holds }) => (
        <g key={id}>
          <path
            d={`M${wall} ${MIDDLE} L${counter} ${y}`}
            strokeWidth={22}
            strokeLinecap="butt"
            style={{ stroke: SCENERY.velvet }}
          />
          <Machine id={id} x={counter} y={y} width={84} height={holds ? 84 : 68}>
            <Emblem name={emblem} y={holds ? -10 : 0} size={32} />
            {holds && <Text y={17} text={holds} size={13} />}
          </Machine>
        </g>
      ))}
      <At x={wall} y={MIDDLE}>
        <Entrance
          gate={{ id: "g1", forwarded, isShut: forwarded === 0, left: {} }}
          width={76}
          height={104}
          isHidden={false}
          isUndecided={false}
        />
      </At>
      <ExampleTag x={wall} y={FLOOR - 26} anchor="middle" size={13} />
      {CHECKS.map(({ check, emblem }, i) => {
        const [x, y] = checks[check] === "g1" ? [wall, 42] : [counter, 110];
        return (
          checks[check] && (
            <At key={check} x={x + 38 * i - 19} y={y}>
              <circle r={18} strokeWidth={2} style={{ fill: SURFACE, stroke: EDGE }} />
              <Emblem name={emblem} size={24} />
            </At>
          )
        );
      })}
      {CALLERS.map(({ id, y, prize }) => {
        const { status, isInside } = visits[id];
        const isRobbed = id === "alice" && visits.bot.status === 200;
        const hasPrize = status === 200 && !isRobbed;
        return (
          <At key={id} x={isInside ? counter - 0.25 * width : wall - 0.25 * width} y={y}>
            {id === "bot" ? (
              <Emblem name="robot" size={44} />
            ) : (
              <Person id={id} size={46} mood={hasPrize ? "happy" : "sad"} />
            )}
            {hasPrize && <Emblem name={prize} x={28} y={2} size={32} />}
            <Chip
              y={31}
              text={status === 200 ? id : `${id}: ${status}`}
              hue={hasPrize === (id === "alice") ? "good" : "bad"}
              look="solid"
              size={13}
            />
          </At>
        );
      })}
    </>
  );
}

function Picture({ width }: PictureProps<null>) {
  const [checks, setChecks] = useState<Checks>({});
  const problem = problemWith(checks);
  return (
    <>
      <Lobby checks={checks} width={width} />
      <Cheer when={!problem} />
      <g aria-live="polite">
        <Text
          x={width / 2}
          y={FLOOR + 15}
          text={problem ?? "Right. g1 stops eve, and tickets stops bot."}
          hue={problem ? "bad" : "good"}
          size={14}
        />
      </g>
      {CHECKS.map(({ check, emblem, question }, row) => (
        <At key={check} x={width / 2 - 178} y={FLOOR + 48 + 44 * row}>
          <Emblem name={emblem} x={16} size={28} />
          <Text x={38} anchor="start" text={question} size={15} />
          {POSTS.map(({ post, name }, i) => (
            <At key={post} x={186 + 114 * i}>
              <Button
                label={`Check the ${check} at ${name}`}
                width={108}
                height={40}
                onPress={() => setChecks({ ...checks, [check]: post })}
              >
                {checks[check] === post ? (
                  <Chip text={`at ${post}`} hue="blue" look="solid" size={14} />
                ) : (
                  <Text text={`at ${post}`} hue="blue" size={14} />
                )}
              </Button>
            </At>
          ))}
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [520, 330],
    [370, 330],
  ],
  describe: () =>
    "In this example, Alice and Bot both ask Tickets for Alice’s ticket, and Eve takes a fake key to Films. Gateway or Tickets can run each of two checks. Only Tickets has the list of owners.",
  Picture,
} satisfies Drawing<null>;
