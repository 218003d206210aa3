/** The servers' logs as aligned baggage belts, each leading to that server's seating chart. */
import type { Airport, Desk, Verdict } from "../../../protocols/multi-paxos/airport.ts";
import {
  At,
  Chip,
  color,
  Crown,
  Explained,
  hueOf,
  Link,
  Machine,
  Mark,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type Hue,
  type PictureProps,
  type Traveler,
} from "../kit/index.ts";
import { inkOf } from "./parts/hues.ts";
import { Belt, Cabin, LostBag, SeatList, Suitcase } from "./parts/Luggage.tsx";
import { Promises } from "./parts/Promises.tsx";
import { CLIENTS, Terminal } from "./parts/Terminal.tsx";
import { Quorums, Wires } from "./parts/Wires.tsx";

const VERDICT_HUES: Readonly<Record<NonNullable<Verdict>, Hue>> = {
  chosen: "good",
  "not chosen": "gray",
  gap: "warning",
  "two values": "bad",
};

/** Returns the edges of the picture's columns and rows. */
function layoutOf({ facts, width, height }: PictureProps<Airport>) {
  const [isWide, isCrowded] = [width > 500, facts.desks.length > 3];
  const hasCharts = !isCrowded;
  const terminal = isWide ? 92 : 58;
  const server = isWide ? 188 : 46;
  const serverWidth = isWide ? 72 : 54;
  const [left, right] = [server + serverWidth + 6, width - (hasCharts ? (isWide ? 122 : 84) : 8)];
  const hasFourth = facts.verdicts[3] !== null;
  const slots = isWide || (hasFourth && !facts.isLab) ? 4 : 3;
  // On a phone, the lab leaves out the oldest slot instead of squeezing in a fourth.
  const skipped = slots === 3 && hasFourth ? 1 : 0;
  const top = terminal + (isWide ? 36 : 44);
  const bottom = height - 26;
  const pitch = (bottom - top) / facts.desks.length;
  const yOf = (row: number) => top + (row + 0.5) * pitch;
  return {
    isWide,
    isCrowded,
    hasCharts,
    terminal,
    server,
    serverWidth,
    left,
    right,
    slots,
    skipped,
    first: facts.first + skipped,
    isLab: facts.isLab,
    top,
    bottom,
    pitch,
    yOf,
    span: (right - left) / slots,
  };
}

interface RowProps {
  readonly desk: Desk;
  readonly layout: ReturnType<typeof layoutOf>;
  /** Whether the viewer can't know what this server holds. */
  readonly isHidden: boolean;
  /** For each slot, the ballot that beats a rival value, if there is one. */
  readonly winners: readonly (number | null)[];
  /** The messages to this server that were lost. */
  readonly losses: readonly Traveler[];
}

/** Draws a server, its log, and its chart, around their vertical center. */
function Row({
  desk: { id, role, promised, bags, last, applied, chart, replaced },
  layout,
  isHidden,
  winners,
  losses,
}: RowProps) {
  const { isForChild } = useEnvironment();
  const { server, serverWidth, left, right, span, pitch, slots, skipped, first, isWide, isLab } =
    layout;
  const Chart = isLab ? SeatList : Cabin;
  const ballot = `${isWide || promised < 10 ? "ballot " : "b"}${promised}`;
  const bag = Math.min(52, pitch - (pitch < 50 ? 9 : 20));
  const wide = span - (isWide ? 14 : 3);
  const x = server + serverWidth / 2;
  const hue =
    role === "down"
      ? "gray"
      : isHidden || role === "follower"
        ? "blue"
        : role === "leader"
          ? "orange"
          : "purple";
  const leads = role === "leader" && !isHidden;
  return (
    <>
      <Machine
        id={id}
        x={x}
        width={serverWidth}
        height={Math.min(58, pitch - 6)}
        hue={hue}
        isLeader={leads && !layout.isCrowded}
      >
        {!isHidden && !isForChild && pitch > 44 && (
          <Explained as={promised > 0 && "Server’s ballot: the highest one that it has promised"}>
            <Text text={promised > 0 ? ballot : isWide ? role : ""} size={13} />
          </Explained>
        )}
      </Machine>
      {leads && layout.isCrowded && <Crown x={server + 4} y={10 - pitch / 2} size={24} />}
      <At opacity={role === "down" ? 0.55 : 1}>
        <At x={left} y={bag / 2 - 3}>
          <Belt
            width={right - left}
            applied={isHidden ? 0 : Math.max(0, applied - first + 1) * span}
          />
        </At>
        {first > 1 && last < first && (
          <Chip
            x={left + 6}
            y={-4}
            anchor="start"
            text={last > 0 ? `‹ log ends at slot ${last}` : "empty"}
            size={13}
          />
        )}
        {bags.slice(skipped, skipped + slots).map((one, i) => (
          <At key={first + i} x={left + (i + 0.5) * span} y={-4}>
            {isHidden ? (
              <Mark kind="unknown" />
            ) : one ? (
              <Suitcase bag={one} hasBallots={promised > 0} width={wide} height={bag} />
            ) : (
              <LostBag losses={losses} slot={first + i} width={wide} height={bag} />
            )}
            {first + i === 1 && replaced !== null && !isHidden && layout.hasCharts && isWide && (
              <Explained
                as="Overwritten: what this server had in the slot before"
                forChild="Crossed out: this name was erased"
              >
                <Chip y={bag / 2 + 10} text={replaced} look="gone" size={13} />
              </Explained>
            )}
            {!isHidden && role !== "down" && one?.ballot === winners[skipped + i] && (
              <Chip y={bag / 2 + 10} text="highest" hue="purple" look="solid" size={13} />
            )}
          </At>
        ))}
        {layout.hasCharts && !isHidden && (
          <At x={right + 5}>
            <Chart chart={chart} width={isWide ? 110 : 77} height={Math.min(72, pitch - 8)} />
          </At>
        )}
      </At>
    </>
  );
}

/** While a server runs phase 1, finds the highest ballot in each slot where the running servers hold different values. */
function winnersIn({ desks, verdicts }: Airport): (number | null)[] {
  const running = desks.filter(({ role }) => role !== "down");
  return verdicts.map((_, i) => {
    const bags = running.flatMap((desk) => desk.bags[i] ?? []);
    const isContested = new Set(bags.map(({ name }) => name)).size > 1;
    return isContested && running.some(({ role }) => role === "candidate")
      ? Math.max(...bags.map(({ ballot }) => ballot))
      : null;
  });
}

/** Returns whether a leader's chart still has a passenger whom a newer leader has replaced. */
function isStale({ role, applied, chart }: Desk, desks: readonly Desk[]): boolean {
  const newer = desks.find((other) => other.role === "leader" && other.applied > applied);
  return (
    role === "leader" &&
    newer !== undefined &&
    chart.some(({ passenger }, i) => passenger !== null && passenger !== newer.chart[i]?.passenger)
  );
}

function Picture(props: PictureProps<Airport>) {
  const { facts, width, height, messages, deciding } = props;
  const { isForChild, isCut, isCutEitherWay, actionOn } = useEnvironment();
  const layout = layoutOf(props);
  const { isWide, isCrowded, terminal, server, left, right, span, top, bottom, yOf } = layout;
  const { desks, isLab } = facts;
  const { first, skipped, slots } = layout;
  const rowOf = (id: string) => desks.findIndex((desk) => desk.id === id);
  const isRunning = (id: string) => desks[rowOf(id)]?.role !== "down";
  const news = messages
    .map((one) => ({ ...one, value: one.value && inkOf(one.value) }))
    .filter(
      ({ label, fate, from, to }) =>
        !label.startsWith("heartbeat") &&
        (fate === "flying" || (isRunning(from) && isRunning(to))) &&
        (deciding === null || from === deciding || (to === deciding && fate !== "lost")),
    );
  // A lesson leaves out the notices of a result that get through or hit a cut link. They would hide the messages that decided it.
  const internal = news.filter(
    ({ from, to, label, fate }) =>
      rowOf(from) >= 0 &&
      rowOf(to) >= 0 &&
      (isLab || (fate === "lost" && !isCutEitherWay(from, to)) || !label.startsWith("chosen")),
  );
  const hasReported = (id: string) =>
    internal.some(
      ({ from, label, fate }) => from === id && fate === "flying" && label.startsWith("promise"),
    );
  // The clients' links aren't drawn, so the lab lists the servers that each client can't reach.
  const unreachable = (isLab ? CLIENTS : []).map((client) =>
    desks.map(({ id }) => id).filter((id) => isCutEitherWay(client, id)),
  );
  const hasHeadline = (!isWide || isCrowded) && unreachable.flat().length === 0;
  const headline = hasHeadline
    ? internal.findLast(({ label }) => isLab || !label.startsWith("chosen"))
    : undefined;
  const shortened = (verdict: string) =>
    verdict === "not chosen"
      ? "open"
      : isLab && !isForChild
        ? verdict.replace("two", "2")
        : verdict;
  const isBumped = !isLab && desks.every(({ chart }) => chart[0]?.passenger === "Bob");
  const column = { facts, x: server, yOf };
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      <Terminal width={width} height={terminal} isLab={isLab} isBumped={isBumped} />
      {facts.verdicts.slice(skipped, skipped + slots).map((truth, i) => {
        const verdict = deciding === null ? truth : null;
        const hue = verdict ? VERDICT_HUES[verdict] : "gray";
        return (
          <At key={i} x={left + (i + 0.5) * span}>
            <rect
              x={2 - span / 2}
              y={top - 18}
              width={span - 4}
              height={height - top + 16}
              rx={8}
              style={{ fill: tint(hue, verdict ? 0.2 : 0.06) }}
            />
            <Text
              y={top - 8}
              text={`${isWide || first + slots < 1000 ? "Slot " : ""}${first + i}`}
              size={13}
            />
            {verdict && (
              <Text
                y={(bottom + height) / 2 - 1}
                text={span < 70 ? shortened(verdict) : verdict}
                hue={hue}
                size={isWide ? 15 : 13}
              />
            )}
          </At>
        );
      })}
      {layout.hasCharts && (
        <Text
          x={(right + width) / 2}
          y={top - 8}
          text={isWide && !isForChild ? "Seating chart" : "Chart"}
          size={13}
        />
      )}
      {isCrowded ? (
        <Quorums {...column} reach={left - 6} />
      ) : (
        <Wires {...column} messages={internal} hasLabels={isWide && !isForChild} />
      )}
      {isCrowded &&
        desks
          .slice(1)
          .map(
            ({ id }, i) =>
              isCut(desks[i]!.id, id) && (
                <path
                  key={id}
                  d={`M4 ${yOf(i + 0.5)} H${width - 4}`}
                  strokeWidth={3}
                  strokeDasharray="8 7"
                  style={{ stroke: color("bad") }}
                />
              ),
          )}
      {desks.map((desk, i) => (
        <At key={desk.id} y={yOf(i)}>
          <Row
            desk={desk}
            layout={layout}
            winners={winnersIn(facts)}
            losses={
              isLab || desk.role === "down"
                ? []
                : messages.filter(({ to, fate }) => to === desk.id && fate === "lost")
            }
            isHidden={deciding !== null && desk.id !== deciding && !hasReported(desk.id)}
          />
          {!isLab && !isCrowded && deciding === null && isStale(desk, desks) && (
            <Chip
              x={right}
              y={-4}
              anchor="end"
              text={isForChild ? "old ›" : "stale ›"}
              hue="warning"
              look="solid"
              size={13}
            />
          )}
          {isCrowded && !isForChild && desk.role === "candidate" && (
            <Chip
              x={right}
              y={-4}
              anchor="end"
              text={`needs ${facts.quorums[0]} promises`}
              hue="purple"
              size={13}
            />
          )}
        </At>
      ))}
      {!isLab && !isCrowded && deciding === null && (
        <Promises {...{ desks, left, right, span, yOf }} messages={internal} />
      )}
      {unreachable.map(
        (ids, i) =>
          ids.length > 0 && (
            <Chip
              key={i}
              x={i === 0 ? 6 : width - 6}
              y={terminal + 11}
              anchor={i === 0 ? "start" : "end"}
              text={ids.length === desks.length ? "cut off" : `can’t reach ${ids.join(" or ")}`}
              hue="bad"
              size={13}
            />
          ),
      )}
      {!isLab &&
        news
          .filter((one) => one.fate === "flying" && Math.min(rowOf(one.from), rowOf(one.to)) < 0)
          .map((one) => {
            const [client, desk] = rowOf(one.from) < 0 ? [one.from, one.to] : [one.to, one.from];
            const hasIcon = Boolean(actionOn({ type: "link", from: client, to: desk })?.handle);
            // A line from Bob, or to a lower row, would cross some text.
            const isClear = client === "c1" && rowOf(desk) === 0;
            return (
              <Link
                key={one.id}
                a={client}
                b={desk}
                from={[client === "c1" ? 55 : width - 55, terminal]}
                to={[server + layout.serverWidth / 2, yOf(rowOf(desk)) - 36]}
                messages={[one]}
                hasLabel={false}
                isBare={!hasIcon || !isClear}
              />
            );
          })}
      {headline && !isForChild && (
        <Chip
          x={isWide ? 8 : width / 2}
          anchor={isWide ? "start" : "middle"}
          y={terminal + 13}
          size={13}
          hue={
            headline.fate === "lost"
              ? "bad"
              : headline.value === undefined
                ? "blue"
                : hueOf(headline.value)
          }
          text={`${headline.from} → ${headline.to}${headline.fate === "lost" ? " (lost)" : ""}: ${headline.label}`}
        />
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts, deciding }) =>
    facts.desks
      .filter(({ id }) => deciding === null || id === deciding)
      .map(({ id, bags }) => {
        const entries = bags.flatMap((bag, i) =>
          bag ? `${bag.name} in slot ${facts.first + i}` : [],
        );
        return `${id} has ${entries.join(", ") || "nothing"}.`;
      })
      .join(" "),
  Picture,
} satisfies Drawing<Airport>;
