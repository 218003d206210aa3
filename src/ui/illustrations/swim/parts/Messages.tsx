/** The messages that cross the table. */
import type { Hop, Table } from "../../../../protocols/swim/table.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  Envelope,
  useEnvironment,
  type Hue,
  type PictureProps,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { HUES } from "./hues.ts";

export interface Path {
  readonly from: Point;
  readonly to: Point;
  readonly bend: number;
}

const hueOfMessage = (label: string): Hue =>
  HUES[label.startsWith("Ack") ? "ack" : label.includes("for me") ? "ping-req" : "ping"];

const hueOfNews = (news: string): Hue =>
  HUES[news.includes("alive") ? "alive" : news.includes("out") ? "confirm" : "suspect"];

/** Keeps a label inside the picture. */
const inside = (x: number, width: number): number => Math.max(74, Math.min(width - 74, x));

interface FlightProps {
  readonly path: Path;
  readonly isNamed: boolean;
  readonly width: number;
}

/** Draws a message in flight. The news that it carries rides on its back. */
function Flight({ label, progress, path, isNamed, width }: Traveler & FlightProps) {
  const [message = "", news] = label.split(" + ");
  const hue = hueOfMessage(message);
  const [x, y] = along(path.from, path.to, isNamed ? 0.3 + 0.4 * progress : progress, path.bend);
  return (
    <g>
      <Arrow {...path} hue={hue} width={2} isDashed />
      <At x={isNamed ? inside(x, width) : x} y={y}>
        {!isNamed && <Envelope hue={hue} />}
        {isNamed && <Chip y={news ? 11 : 0} text={message} hue={hue} look="solid" size={13} />}
        {isNamed && news && <Chip y={-11} text={news} hue={hueOfNews(news)} size={13} />}
      </At>
    </g>
  );
}

type MessagesProps = PictureProps<Table> & { readonly pathOf: (from: string, to: string) => Path };

/** Draws an arrow for each of the table's hops, and the messages in flight among the watched players. */
export function Messages({ facts, messages, deciding, width, pathOf }: MessagesProps) {
  const { you, isCut } = useEnvironment();
  const touches = (id: string | null, { from, to }: Pick<Hop, "from" | "to">) =>
    id === null || from === id || to === id;
  const known = facts.hops.filter((hop) => hop.from !== hop.to && touches(deciding, hop));
  const isHop = ({ from, to }: Traveler) =>
    known.some((hop) => hop.fate === "flying" && hop.from === from && hop.to === to);
  const isWatched = ({ from, to, label }: Traveler) =>
    facts.watched.includes(from) &&
    facts.watched.includes(to) &&
    (you === null || (to === deciding && label !== "Ping"));
  const flying = messages.filter((one) => one.fate === "flying" && (isHop(one) || isWatched(one)));
  // A message for the learner is the next thing to decide on, so an older probe makes room for it. So does a routine one.
  const isRoutine =
    you !== null && known.length === 2 && known.every(({ fate }) => fate === "arrived");
  const hops = flying.every(isHop) && !isRoutine ? known : [];
  const isInFlight = (hop: Hop) =>
    flying.some(({ from, to }) => hop.from === from && hop.to === to);
  const ended = hops.filter((hop) => !isInFlight(hop));
  // In an indirect probe, each ack replaces the request that it answers.
  const isAnswered = (hop: Hop) =>
    hops.length > 2 &&
    hop.kind !== "ack" &&
    hops.some(({ from, to, kind }) => kind === "ack" && from === hop.to && to === hop.from);
  const last = flying.length === 0 ? ended.at(-1) : undefined;
  // A forwarded ack is labeled on both of its legs.
  const firstLeg =
    last?.kind === "ack" && deciding === null
      ? ended.find(({ kind, to }) => kind === "ack" && to === last.from)
      : undefined;
  const named = flying.findLast(({ label }) => label.includes(" + ")) ?? flying.at(-1);
  return (
    <g>
      {ended
        .filter(
          (hop) =>
            !isAnswered(hop) && !(deciding === null && ended.length > 2 && isCut(hop.from, hop.to)),
        )
        .map((hop) => {
          // A sender never learns that its message was lost.
          const isLost = hop.fate === "lost" && deciding === null;
          return (
            <Arrow
              key={`${hop.from} ${hop.to}`}
              {...pathOf(hop.from, hop.to)}
              hue={HUES[hop.kind]}
              width={3}
              isDashed={deciding !== null ? hop.kind !== "ack" : hop.fate === "flying"}
              isLost={isLost}
              progress={!isLost ? 1 : isCut(hop.from, hop.to) ? 0.4 : 0.85}
            />
          );
        })}
      {last &&
        (last.news !== undefined || last.kind === "ack" || ended.length <= 2) &&
        last.fate !== "lost" &&
        (deciding === null || last.kind === "ack") && (
          <>
            {firstLeg && (
              <Label hop={firstLeg} path={pathOf(firstLeg.from, firstLeg.to)} width={width} />
            )}
            <Label
              hop={firstLeg ? { ...last, news: `ack from ${firstLeg.from}` } : last}
              path={pathOf(last.from, last.to)}
              width={width}
            />
          </>
        )}
      {flying.map((message) => (
        <Flight
          key={message.id}
          {...message}
          path={pathOf(message.from, message.to)}
          isNamed={message === named}
          width={width}
        />
      ))}
    </g>
  );
}

/** Draws a thin arrow for the latest message in each direction, for the lab. */
export function Traffic({ messages, pathOf }: MessagesProps) {
  const latest = new Map(messages.map((one) => [`${one.from} ${one.to}`, one]));
  return [...latest].map(([key, { from, to, label, fate, progress }]) => (
    <Arrow
      key={key}
      {...pathOf(from, to)}
      hue={hueOfMessage(label)}
      width={1.5}
      isLost={fate === "lost"}
      progress={fate === "lost" ? Math.max(0.3, 0.85 * progress) : progress}
    />
  ));
}

function Label({ hop, path, width }: Omit<FlightProps, "isNamed"> & { readonly hop: Hop }) {
  const [x, y] = along(path.from, path.to, 0.5, path.bend);
  return (
    <Chip x={inside(x, width)} y={y} text={hop.news ?? hop.kind} hue={HUES[hop.kind]} size={13} />
  );
}
