/** The servers' logs as aligned baggage belts, each leading to that server's seating chart. */
import type { Airport, Desk } from "../../../protocols/multi-paxos/airport.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  Crown,
  Explained,
  hueOf,
  Machine,
  Mark,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Traveler,
} from "../kit/index.ts";
import { Barrier } from "./parts/Barrier.tsx";
import { Copies } from "./parts/Copies.tsx";
import { Countdown } from "./parts/Countdown.tsx";
import { Helper } from "./parts/Fair.tsx";
import { inkOf, ROLE_HUES, VERDICT_HUES } from "./parts/hues.ts";
import { entriesOf } from "./parts/labels.ts";
import { useLayout } from "./parts/layout.ts";
import { describeLogs, hasGapAt, hasJustFilledGap, winnersIn } from "./parts/logs.ts";
import { Belt, Cabin, LostBag, SeatList, Suitcase } from "./parts/Luggage.tsx";
import { NewBooking } from "./parts/NewBooking.tsx";
import { Pointer } from "./parts/Pointer.tsx";
import { Quorums } from "./parts/Quorums.tsx";
import { ClusterSize } from "./parts/Sizes.tsx";
import { Remark } from "./parts/Remark.tsx";
import { Requests } from "./parts/Requests.tsx";
import { ServerFace } from "./parts/ServerFace.tsx";
import { CLIENTS, Terminal } from "./parts/Terminal.tsx";
import { Timeout } from "./parts/Timeout.tsx";
import { Wires } from "./parts/Wires.tsx";

interface RowProps {
  readonly desk: Desk;
  readonly layout: ReturnType<typeof useLayout>;
  /** Whether the viewer can't know what this server holds. */
  readonly isHidden: boolean;
  /** For each slot, the ballot that beats a rival value, if there is one. */
  readonly winners: readonly (number | null)[];
  /** The messages to this server that were lost. */
  readonly losses: readonly Traveler[];
  /** The slots whose entries are on their way to this server. */
  readonly arrivals: readonly number[];
  /** Whether this server's promise is on its way. */
  readonly isReporting: boolean;
  /** Whether a chosen command is waiting for a gap to be filled. */
  readonly isStuck: boolean;
}

/** Draws a server, its log, and its chart, around their vertical center. */
function Row({
  desk,
  layout,
  isHidden,
  winners,
  losses,
  arrivals,
  isReporting,
  isStuck,
}: RowProps) {
  const { id, role, promised, bags, last, applied, chart, replaced } = desk;
  const { isForChild } = useEnvironment();
  const { server, serverWidth, left, right, span, pitch, slots, skipped, first, isWide, isLab } =
    layout;
  const Chart = isLab ? SeatList : Cabin;
  const hasBallot = layout.hasBallots && promised > 0;
  const ballot = `promised${isWide ? " " : "\n"}${promised}`;
  const bag = Math.min(isWide ? 60 : 52, pitch - (pitch < 50 ? 9 : 20));
  const wide = span - (isWide ? 0.17 * span : 3);
  const x = server + serverWidth / 2;
  const state = isHidden && role !== "down" ? "follower" : role;
  const leads = state === "leader";
  const { hasRemarks, isCrowded } = layout;
  const isCompared =
    !isLab && !isCrowded && !isHidden && role !== "down" && last === 1 && winners[0] !== null;
  const isFlat = isWide && isCrowded;
  const tall = hasRemarks ? 72 : Math.min(58, pitch - (isFlat ? 12 : 6));
  const title = role === "candidate" ? "wants to lead" : role;
  const hasSigns = layout.isAboutGaps && isWide && !isForChild && hasGapAt(desk, 1);
  return (
    <>
      {hasRemarks && (
        <At x={server + serverWidth} y={bag / 2 - 3} opacity={0.4}>
          <Belt width={left - server - serverWidth} applied={0} />
        </At>
      )}
      {isForChild && !isCrowded ? (
        <Helper id={id} state={state} x={x} size={0.66 * pitch} />
      ) : (
        <Machine
          id={id}
          x={x}
          width={serverWidth}
          height={tall}
          hue={ROLE_HUES[state]}
          isLeader={leads && isWide && !isCrowded}
        >
          {hasRemarks && <ServerFace state={state} y={isHidden ? 0 : -8} />}
          {!isWide && !isCrowded && (isHidden || !hasBallot) && (
            <ServerFace state={state} scale={0.8} />
          )}
          {isFlat && <ServerFace state={state} x={-36} scale={0.7} />}
          {!isWide && isCrowded && <ServerFace state={state} scale={tall > 50 ? 0.8 : 0.4} />}
          {!isHidden && !isForChild && (isWide ? pitch > 44 : !isCrowded) && (
            <Text
              weight={500}
              x={isFlat ? 20 : 0}
              y={hasRemarks ? 14 : 0}
              text={hasBallot ? ballot : isWide ? title : ""}
              size={13}
            />
          )}
        </Machine>
      )}
      {leads && (isCrowded || (!isWide && !isForChild)) && (
        <Crown
          x={server + (isFlat ? 22 : 4)}
          y={isCrowded ? (isFlat ? 10 : 7) - tall / 2 : 14 - pitch / 2}
          size={24}
        />
      )}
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
          <At key={i} x={left + (i + 0.5) * span} y={-4}>
            {isHidden ? (
              <Mark kind="unknown" />
            ) : one ? (
              <Suitcase bag={one} hasBallots={layout.hasBallots} width={wide} height={bag} />
            ) : !isLab && hasGapAt(desk, first + i) ? (
              !arrivals.includes(first + i) && <Barrier width={wide} height={bag} />
            ) : (
              <LostBag losses={losses} slot={first + i} width={wide} height={bag} />
            )}
            {first + i === 1 && replaced !== null && !isHidden && pitch > 80 && isWide && (
              <Explained
                as="Overwritten: what this server had in the slot before"
                forChild="Crossed out: this name was erased"
              >
                <Chip y={bag / 2 + 10} text={replaced} look="gone" size={13} />
              </Explained>
            )}
            {isCompared &&
              one &&
              (one.ballot === winners[0] ? (
                <Pointer
                  span={span}
                  text={`Highest ballot:\nadopt ${one.name}`}
                  hue="good"
                  size={isWide ? 18 : 13}
                />
              ) : (
                <Pointer span={span} text="Lower ballot" size={isWide ? 18 : 13} />
              ))}
            {hasSigns && one && isReporting && (
              <Pointer span={span} text={`Adopt\n${one.name}`} hue="good" size={16} />
            )}
            {hasSigns && one && isStuck && (
              <Pointer span={span} text={"Stuck\nbehind\nslot 1"} hue="warning" size={14} />
            )}
            {!isCompared &&
              !isHidden &&
              role !== "down" &&
              one?.ballot === winners[skipped + i] && (
                <Chip y={bag / 2 + 10} text="highest" hue="purple" look="solid" size={13} />
              )}
          </At>
        ))}
        {layout.hasCharts && isHidden && (
          <Mark kind="unknown" x={right + (isWide ? 60 : 43)} y={-4} />
        )}
        {layout.hasCharts && !isHidden && (
          <At x={right + 5}>
            <Chart chart={chart} width={isWide ? 110 : 77} height={Math.min(72, pitch - 8)} />
          </At>
        )}
      </At>
    </>
  );
}

/** After a takeover, leaves out the messages up to the last phase 2 whose slot has been applied. */
function unsettled(messages: readonly Traveler[], { desks, isLab }: Airport): readonly Traveler[] {
  if (isLab || desks.every(({ role, promised }) => role !== "down" && promised <= 1))
    return messages;
  const end = messages.findLastIndex(({ label, from, to, fate }) => {
    const slot = Number(/^accept.* slot (\d+)/.exec(label)?.[1]);
    const proposer = label.startsWith("accepted") ? to : from;
    return fate !== "flying" && desks.some(({ id, applied }) => id === proposer && applied >= slot);
  });
  return messages.filter(({ fate }, i) => i > end || fate === "flying");
}

/** Returns the lost messages to a server, except for slots whose next copy is on its way. */
function lossesAt(id: string, messages: readonly Traveler[]): readonly Traveler[] {
  const slots = messages
    .filter(({ fate }) => fate === "flying")
    .flatMap((one) => entriesOf(one).map(({ slot }) => slot));
  return messages.filter(
    (one) =>
      one.to === id &&
      one.fate === "lost" &&
      entriesOf(one).every(({ slot }) => !slots.includes(slot)),
  );
}

function Picture(props: PictureProps<Airport>) {
  const { facts, width, height, time, messages, deciding } = props;
  const { isForChild, isChallenge, isCut, isCutEitherWay, you } = useEnvironment();
  const layout = useLayout(props);
  const { isWide, isCrowded, terminal, server, left, right, span, top, bottom, yOf } = layout;
  const { desks, isLab } = facts;
  const { first, skipped, slots } = layout;
  const rowOf = (id: string) => desks.findIndex((desk) => desk.id === id);
  // The other logs stay hidden between decisions too, until the learner has recovered the first slot.
  const viewer =
    deciding ?? desks.find(({ id, applied }) => id === you && applied === 0)?.id ?? null;
  const isRunning = (id: string) => desks[rowOf(id)]?.role !== "down";
  const news = messages
    .map((one) => ({ ...one, value: one.value && inkOf(one.value) }))
    .filter(
      ({ label, fate, from, to }) =>
        !label.startsWith("heartbeat") &&
        (fate === "flying" || (isRunning(from) && isRunning(to))) &&
        (viewer === null || from === viewer || (to === viewer && fate !== "lost")),
    );
  // A lesson leaves out the notices of a result that get through or hit a cut link. They would hide the messages that decided it.
  const internal = unsettled(news, facts).filter(
    ({ from, to, label, fate }) =>
      rowOf(from) >= 0 &&
      rowOf(to) >= 0 &&
      (isLab || (fate === "lost" && !isCutEitherWay(from, to)) || !label.startsWith("chosen")),
  );
  const spoken = internal.filter(
    ({ label }) => !facts.isAboutGaps || !label.startsWith("accepted"),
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
    ? internal
        .filter(({ from, to, fate }) => fate !== "flying" || !isCut(from, to))
        .findLast(({ label, fate }) =>
          isWide
            ? fate === "flying" || label.startsWith("promise:")
            : isLab || !label.startsWith("chosen"),
        )
    : undefined;
  const shortened = (verdict: string) =>
    verdict === "not chosen"
      ? "open"
      : isLab && !isForChild
        ? verdict.replace("two", "2")
        : verdict;
  // The lesson asks what a gap does to Bob, so the sign waits for the resend or the crash.
  const isOverdue =
    facts.verdicts[1] === "chosen" &&
    (desks.every(({ role }) => role === "down" || role === "follower") ||
      internal.some(({ label, fate }) => fate === "flying" && /^accept .* slot 1$/.test(label)));
  const column = { facts, x: server, yOf };
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Terminal width={width} height={terminal} facts={facts} time={time} />
      {facts.verdicts.slice(skipped, skipped + slots).map((truth, i) => {
        const verdict = viewer === null ? truth : null;
        const hue = verdict ? VERDICT_HUES[verdict] : "gray";
        const entries = desks.flatMap(({ bags }) => bags[skipped + i] ?? []);
        // Once a value is chosen, every later ballot carries it, even if no server knows that yet.
        const [latest] = entries.toSorted(
          (a, b) => Number(b.isKnown) - Number(a.isKnown) || b.ballot - a.ballot,
        );
        const winner =
          verdict === "chosen" && latest && span > 105 && !isForChild ? `${latest.name} ` : "";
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
                text={span < 70 ? shortened(verdict) : winner + verdict}
                hue={hue}
                size={span > 90 ? 15 : 13}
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
        <Wires {...column} messages={internal} />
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
      {!isLab &&
        viewer === null &&
        winnersIn(facts)[0] === null &&
        facts.verdicts[0] !== "two values" && (
          <Copies {...{ desks, left, slots, span, yOf }} messages={internal} />
        )}
      {!isLab && isWide && !isCrowded && deciding === null && (
        <Requests
          messages={news}
          wayOf={(client, id) => [
            [(client === "c1" ? 0.08 : 0.92) * width, terminal + 10],
            [left - 3, yOf(rowOf(id)) + 16],
          ]}
        />
      )}
      {desks.map((desk, i) => (
        <At key={desk.id} y={yOf(i)}>
          <Row
            desk={desk}
            layout={layout}
            winners={winnersIn(facts)}
            losses={isLab || isChallenge || desk.role === "down" ? [] : lossesAt(desk.id, messages)}
            arrivals={internal
              .filter(
                ({ to, fate, label }) =>
                  to === desk.id && fate === "flying" && label.startsWith("accept "),
              )
              .flatMap((one) => entriesOf(one).map(({ slot }) => slot))}
            isReporting={hasReported(desk.id)}
            isStuck={i === 1 && isOverdue}
            isHidden={viewer !== null && desk.id !== viewer && !hasReported(desk.id)}
          />
          {layout.hasRemarks && desk.role !== "down" && (
            <Remark x={server + layout.serverWidth + 2} desk={desk} messages={spoken} />
          )}
          {layout.hasRemarks &&
            facts.isAboutGaps &&
            spoken.length === 0 &&
            hasJustFilledGap(desk) && (
              <Bubble
                x={server + layout.serverWidth + 2}
                y={-12}
                side="right"
                text={"I filled the\ngap with a\nno-op."}
                hue="good"
                size={13}
              />
            )}
          {isWide && !isLab && !isCrowded && you === null && facts.verdicts[0] === "gap" && (
            <Countdown x={left + span - 6} y={-30} timer={desk.resend} time={time} />
          )}
          {isCrowded && !isWide && !isForChild && desk.role === "candidate" && (
            <Chip
              x={desk.last === 0 ? left + 4 : right}
              y={-4}
              anchor={desk.last === 0 ? "start" : "end"}
              text={`needs ${facts.quorums[0]} promises`}
              hue="purple"
              size={13}
            />
          )}
        </At>
      ))}
      {isWide && deciding !== null && (
        <NewBooking
          at={[left - 58, yOf(rowOf(deciding)) - 12]}
          log={[left, yOf(rowOf(deciding)) - 42]}
          span={span}
          height={82}
        />
      )}
      <Timeout {...{ desks, time, left, right, yOf }} />
      <ClusterSize
        count={desks.length}
        x={server}
        width={layout.serverWidth}
        edge={right}
        yOf={yOf}
      />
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
  describe: ({ facts, deciding, plan }) =>
    plan
      ? `Of ${facts.desks.length} servers, phase 1 needs any ${facts.quorums[0]}, and phase 2 needs any ${facts.quorums[1]}.`
      : describeLogs(
          facts.desks.filter(({ id }) => deciding === null || id === deciding),
          facts.first,
        ),
  Picture,
} satisfies Drawing<Airport>;
