/** The lab's picture: every replica and link, the majority that each client's request has, and how its requests went. */
import type { ComponentProps } from "react";
import type { Cluster } from "../../../protocols/replicated-store/pictures.ts";
import {
  along,
  At,
  Bubble,
  Chip,
  Clickable,
  color,
  Envelope,
  FAINT,
  Head,
  hueOf,
  Link,
  Machine,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Speech,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
  type Traveler,
} from "../kit/index.ts";
import { Crack } from "./parts/Things.tsx";

const FRIENDS = ["c1", "c2"];
const RULES = { CP: "ask a majority", AP: "answer alone", CA: "ask the primary" };
const MARKS = { served: "check", degraded: "waiting", failed: "cross" } as const;
const LEGEND = [
  ["check", "succeeded"],
  ["waiting", "stale"],
  ["cross", "failed"],
] as const;
const MAX_OUTCOMES = 8;

/** `spots` are the places of five replicas, `crack` is how far a crack's ends are from the middle, and `floor` ends the network. */
const WIDE = {
  spots: [
    [196, 160],
    [262, 312],
    [360, 58],
    [458, 312],
    [524, 160],
  ],
  friend: [60, 250],
  person: 76,
  body: [102, 78],
  crack: { top: [112, 4], bottom: 6 },
  floor: 368,
  size: 15,
} as const;
const NARROW = {
  spots: [
    [57, 142],
    [100, 238],
    [185, 100],
    [270, 238],
    [313, 142],
  ],
  friend: [26, 34],
  person: 44,
  body: [86, 70],
  crack: { top: [86, 70], bottom: 12 },
  floor: 276,
  size: 13,
} as const;

type Layout = typeof WIDE | typeof NARROW;

/** Which of the five spots are used, by the number of replicas. */
const USED: Readonly<Record<number, readonly number[]>> = { 3: [1, 2, 3], 4: [0, 1, 3, 4] };
/** The order in which the spots go around the middle. */
const AROUND = [0, 1, 3, 4, 2];

function Replica({ id, layout: { body, size } }: { id: string; layout: Layout }) {
  const { nodeOf, measure } = useEnvironment();
  const view = nodeOf(id)?.view;
  const cells = view?.cells ?? [];
  return (
    <Machine
      id={id}
      kind="database"
      width={body[0]}
      height={body[1]}
      isLeader={view?.role === "primary"}
      hue={view?.severity === "bad" ? "bad" : undefined}
    >
      {cells.length === 0 && <Text text="empty" hue="gray" size={13} />}
      {cells.map(({ text, column }, i) => {
        const values = text.slice(2).split("|");
        const whole = `${column} ${values.join("|")}`;
        const fits = values.length === 1 || measure(whole, size) < body[0] - 14;
        return (
          <Chip
            key={column}
            y={(i - (cells.length - 1) / 2) * (size + 9) - 2}
            width={body[0] - 12}
            text={fits ? whole : `${column}: ${values.length} values`}
            hue={values.length > 1 ? "warning" : hueOf(values[0]!)}
            look={column === "x" ? "solid" : "soft"}
            size={fits ? size : 13}
          />
        );
      })}
    </Machine>
  );
}

interface LongLinkProps extends Record<"from" | "to", Point>, Record<"a" | "b", string> {
  readonly messages: readonly Traveler[];
}

/** Draws a link from a client to a distant replica. Its scissors stay near the client, where no replica hides them. */
function LongLink({ a, b, from, to, messages }: LongLinkProps) {
  const isCut = useEnvironment().isCutEitherWay(a, b);
  const joint = along(from, to, 0.44);
  return (
    <>
      <path
        d={`M${joint.join(" ")} L${to.join(" ")}`}
        strokeWidth={2}
        strokeDasharray={isCut ? "3 6" : undefined}
        style={{ stroke: isCut ? color("bad") : FAINT }}
      />
      <Link {...{ a, b, from }} to={joint} />
      {messages
        .filter((one) => [a, b].every((id) => one.from === id || one.to === id))
        .map(({ id, from: sender, progress, value }) => {
          const [x, y] = along(from, to, sender === a ? progress : 1 - progress);
          return <Envelope key={id} x={x} y={y} hue={value ? hueOf(value) : "blue"} />;
        })}
    </>
  );
}

/** Draws a client's speech bubble, with plain words in place of a pending command about y. */
function Words({ id, ...bubble }: ComponentProps<typeof Speech>) {
  const node = useEnvironment().nodeOf(id);
  const command = /^(?:read|write) y(.*) …$/.exec(node?.view.caption ?? "");
  if (!command || node?.status === "crashed") return <Speech id={id} {...bubble} />;
  const text = command[1] ? `Saving y =${command[1]}…` : "Reading y…";
  return <Bubble {...bubble} text={text} hue={node?.overdue ? "warning" : undefined} />;
}

/** Draws how each client's latest requests turned out, oldest first. */
function Outcomes({ width, height }: Record<"width" | "height", number>) {
  const { nodeOf } = useEnvironment();
  const isWide = width > 500;
  const [pitch, row, legend] = isWide ? [36, 28, 64] : [19, 17, 42];
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      {FRIENDS.map((id, i) => (
        <At key={id} x={(i * width) / 2 + 0.8 * pitch} y={row}>
          <Head id={id} size={1.1 * pitch} />
          {nodeOf(id)
            ?.outcomes?.recent.slice(-MAX_OUTCOMES)
            .map((service, j) => (
              <Mark key={j} kind={MARKS[service]} x={(j + 1.2) * pitch} size={0.82 * pitch} />
            ))}
        </At>
      ))}
      <At x={width / 2 - 176} y={legend}>
        <Text anchor="start" text="Latest requests:" size={13} />
        {LEGEND.map(([kind, text], i) => (
          <At key={kind} x={[120, 218, 296][i]!}>
            <Mark kind={kind} size={15} />
            <Text x={11} anchor="start" text={text} size={13} />
          </At>
        ))}
      </At>
    </>
  );
}

function Picture({ facts, width, height, messages }: PictureProps<Cluster>) {
  const { isCut, isForChild, nodeOf } = useEnvironment();
  const isWide = width > 500;
  const layout = isWide ? WIDE : NARROW;
  const { spots, friend, person, crack, floor, size } = layout;
  const ids = facts.copies.map(({ id }) => id);
  const spotOf = (id: string) => USED[ids.length]?.[ids.indexOf(id)] ?? ids.indexOf(id);
  const at = (id: string): Point =>
    spots[spotOf(id)] ?? [id === "c1" ? friend[0] : width - friend[0], friend[1]];
  const pairs = ids.flatMap((a, i) => ids.slice(i + 1).map((b) => [a, b] as const));
  const crosses = (left: number, a: string, b: string) => spotOf(a) < left !== spotOf(b) < left;
  // A crack replaces the links that cross it, if they're all cut. It runs on either side of the top replica.
  const left = [2, 3].find(
    (count) =>
      ids.length === spots.length &&
      pairs.every(([a, b]) => !crosses(count, a, b) || (isCut(a, b) && isCut(b, a))),
  );
  const lean = left === 2 ? -1 : 1;
  const links = [
    ...pairs.filter(([a, b]) => left === undefined || !crosses(left, a, b)),
    ...FRIENDS.flatMap((id, i) => (facts.targets[i] ? [[id, facts.targets[i]] as const] : [])),
  ];
  const flying = messages.filter(({ fate, label }) => fate === "flying" && label !== "Heartbeat");
  // On a phone, the replicas on each side almost touch, so their link goes on top, where a tap can reach it.
  const isShort = ([a, b]: readonly [string, string]) =>
    !isWide && ids.includes(a) && Math.abs(at(a)[0] - at(b)[0]) < 50;
  const drawLink = ([a, b]: readonly [string, string], inset: number) => {
    const [from, to] = [along(at(a), at(b), inset), along(at(a), at(b), 1 - inset)];
    const isLong =
      !ids.includes(a) && Math.hypot(to[0] - from[0], to[1] - from[1]) > (isWide ? 250 : 150);
    return isLong ? (
      <LongLink key={a + b} {...{ a, b, from, to }} messages={flying} />
    ) : (
      <Link key={a + b} {...{ a, b, from, to }} messages={flying} hasLabel={false} />
    );
  };
  const counts = FRIENDS.flatMap((id, i) => {
    const count = facts.counts[id];
    if (!count || facts.mode !== "CP") return [];
    // A crash or a cut can break up a majority after its request has finished.
    const isPast = count.heard.some(
      (one) => nodeOf(one)?.status === "crashed" || isCut(count.heard[0]!, one),
    );
    return isPast ? [] : [{ ...count, id, hue: i === 0 ? "orange" : "blue" } as const];
  });
  return (
    <>
      <rect width={width} height={floor} rx={12} style={{ fill: SCENERY.paper }} />
      {counts.map(({ heard, hue }) => (
        <path
          key={hue}
          d={`M${AROUND.flatMap((spot) => heard.filter((id) => spotOf(id) === spot))
            .map((id) => at(id).join(" "))
            .join(" L")} Z`}
          strokeWidth={isWide ? 108 : 82}
          opacity={0.2}
          style={{ fill: color(hue), stroke: color(hue) }}
        />
      ))}
      {left !== undefined && (
        <Crack
          from={[width / 2 + lean * crack.top[0], crack.top[1]]}
          to={[width / 2 - lean * crack.bottom, floor - 4]}
        />
      )}
      {links.filter((link) => !isShort(link)).map((link) => drawLink(link, 0.1))}
      {ids.map((id) => (
        <At key={id} x={at(id)[0]} y={at(id)[1]}>
          <Replica id={id} layout={layout} />
        </At>
      ))}
      {links.filter(isShort).map((link) => drawLink(link, 0.37))}
      {FRIENDS.map((id, i) => (
        <At key={id} x={at(id)[0]} y={at(id)[1]}>
          <Clickable
            subject={{ type: "node", id }}
            x={-person / 2}
            y={-person / 2}
            width={person}
            height={person}
          >
            <Person id={id} size={person} />
          </Clickable>
          <Chip y={person / 2 + (isWide ? 12 : 8)} text={id} size={13} />
          {isWide ? (
            <Words id={id} y={-person / 2 - 2} max={98} size={size} />
          ) : (
            <Words
              id={id}
              x={i === 0 ? 19 : -19}
              y={-4}
              side={i === 0 ? "right" : "left"}
              max={112}
              size={size}
            />
          )}
        </At>
      ))}
      {counts.map(({ id, heard, hue, isRefused }) => {
        const hasMajority = 2 * heard.length > ids.length;
        const verdict = isRefused ? "\nrefused" : hasMajority ? "\nmajority" : "\nso far";
        return (
          <Chip
            key={id}
            x={at(id)[0] + (isWide ? 0 : id === "c1" ? 1 : -1)}
            y={floor - (isWide ? 30 : 14)}
            text={`${heard.length} of ${ids.length}${isWide ? verdict : ""}`}
            hue={isRefused ? "bad" : hue}
            look={isRefused || hasMajority ? "solid" : "open"}
            size={size}
          />
        );
      })}
      {isWide && (
        <>
          <Chip
            x={12}
            y={26}
            anchor="start"
            text={isForChild ? facts.mode : `${facts.mode} mode`}
            hue="ink"
            look="solid"
            size={19}
          />
          {!isForChild && <Chip x={12} y={56} anchor="start" text={RULES[facts.mode]} />}
        </>
      )}
      <At y={floor + 4}>
        <Outcomes width={width} height={height - floor - 4} />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { copies, mode } }) =>
    [
      `The database is in ${mode} mode.`,
      ...copies.map(({ id, values }) => `For x, ${id} has ${values.join(" and ") || "nothing"}.`),
    ].join(" "),
  Picture,
} satisfies Drawing<Cluster>;
