/** The jam factory: a proposer on each side, the acceptors between them, and the belt of jars below. */
import type { Factory } from "../../../protocols/paxos/factory.ts";
import {
  At,
  Chip,
  Clickable,
  hueOf,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Traveler,
} from "../kit/index.ts";
import { Batch, Label } from "./parts/Batch.tsx";
import { Listener, Partner, Station } from "./parts/Cast.tsx";
import { Desk } from "./parts/Desk.tsx";
import { Fruit } from "./parts/Fruit.tsx";
import { Intent } from "./parts/Intent.tsx";
import { Starts } from "./parts/Starts.tsx";
import { isTie } from "./parts/tie.ts";
import { chipOf, Wire } from "./parts/Wire.tsx";

const LEARNER_EMBLEMS = ["cook", "convenience-store"];

/** A message must travel this far before a node that is deciding can read it. */
const READABLE = 0.35;

/** Returns the picture's main measures. */
function layoutOf({ facts, width, height }: PictureProps<Factory>) {
  const isWide = width > 500;
  const hasBelt = facts.batch !== null && facts.acceptors.length <= 3;
  const floor = height - (hasBelt ? (isWide ? 96 : 80) : 4);
  const top = isWide ? 36 : 52;
  const pitch = (floor - top) / facts.acceptors.length;
  return {
    isWide,
    hasBelt,
    floor,
    top,
    pitch,
    station: [
      isWide ? 176 : 98,
      Math.max(44, Math.min(isWide ? 86 : 60, pitch - (isWide ? 16 : 4))),
    ] as const,
    side: isWide ? 68 : 44,
    person: isWide ? 88 : 56,
    middle: (top + floor) / 2,
  };
}

const linkOf = ({ from, to }: Traveler) => [from, to].toSorted().join();
const isYes = ({ label }: Traveler) => /^(yes|accepted)/.test(label);
/** Tells whether a message asks the acceptors for a different value than the one that got this yes. */
const isRivalOf = (yes: Traveler, { label, value }: Traveler) =>
  /^accept |\?$/.test(label) && value !== yes.value;

/** Keeps the messages in flight, or else the last ones to arrive, or else the lost ones. A yes or a rival request also keeps the yeses that arrived, so that a majority can be counted. */
function newsIn(messages: readonly Traveler[]): readonly Traveler[] {
  const flying = messages.filter(({ fate }) => fate === "flying");
  const newest = new Map(messages.map((one) => [linkOf(one), one]));
  const arrived = messages.filter(
    (one) => one.fate === "arrived" && newest.get(linkOf(one)) === one,
  );
  if (flying.length > 0)
    return [
      ...arrived.filter(
        (one) =>
          isYes(one) && flying.some((other) => other.label === one.label || isRivalOf(one, other)),
      ),
      ...flying,
    ];
  const last = arrived.at(-1);
  if (!last) return messages.filter(({ fate }) => fate === "lost");
  return arrived.filter(
    (one) => one.label === last.label || (isYes(one) && isYes(last) && one.value !== last.value),
  );
}

/** Says what is chosen. No node can see this. */
function Verdict({
  chosen,
  isTied,
}: {
  readonly chosen: readonly string[] | null;
  readonly isTied: boolean;
}) {
  if (!chosen) return <Chip text="Chosen: ?" look="open" size={16} />;
  if (isTied) return <Chip text="Chosen: none (a tie)" hue="bad" size={16} />;
  const hue = chosen.length > 1 ? "bad" : chosen[0] ? hueOf(chosen[0]) : "gray";
  return (
    <Chip
      text={`Chosen: ${chosen.join(" AND ") || "none yet"}`}
      hue={hue}
      look={chosen.length > 0 ? "solid" : "open"}
      size={16}
    />
  );
}

/** Offers the fruits that are choices in the current decision of a role-play, in a row that ends at the origin. */
function Tray({ pitch }: { readonly pitch: number }) {
  const { actionOn } = useEnvironment();
  const offered = ["Kiwi", "Plum", "Fig"].filter((label) => actionOn({ type: "choice", label }));
  if (offered.length < 3) return null;
  return offered.map((label, i) => (
    <At key={label} x={-(i + 0.5) * pitch}>
      <Clickable
        subject={{ type: "choice", label }}
        x={2 - pitch / 2}
        y={-pitch / 2}
        width={pitch - 4}
        height={pitch}
      >
        <Fruit value={label.toLowerCase()} y={-7} size={pitch - 24} />
        <Text y={pitch / 2 - 10} text={label.toLowerCase()} size={13} />
      </Clickable>
    </At>
  ));
}

function Picture(props: PictureProps<Factory>) {
  const { facts, width, height, messages, deciding } = props;
  const { isChallenge, isPlanning, isForChild, isCut, nodeOf, you } = useEnvironment();
  const { acceptors, proposers, sleeper, learners, batch, printed, chosen, hasBallots, isLab } =
    facts;
  const { isWide, hasBelt, floor, top, pitch, station, side, person, middle } = layoutOf(props);
  // On a phone, the learner's station and those above it move up, to make room for the “You” under it.
  const lastRaised = isWide ? -1 : acceptors.findIndex(({ id }) => id === you);
  const yOf = (row: number) => top + (row + 0.5) * pitch - (row <= lastRaised ? 16 : 0);
  // The nodes whose links to the acceptors are drawn.
  const ends = [
    ...proposers.map(({ id }, i) => ({
      id,
      sign: i === 0 ? -1 : 1,
      y: middle - (sleeper && i === 0 ? 1.05 : 0.3) * person,
      isProposer: true,
    })),
    ...(isLab ? [] : learners).map(({ id }, i) => ({
      id,
      sign: 1,
      y: middle + (i - 0.5) * 1.7 * pitch,
      isProposer: false,
    })),
  ];
  const isOn =
    (id: string) =>
    ({ from, to }: Traveler) =>
      from === id || to === id;
  const isTooFar = ({ to, fate, progress }: Traveler) =>
    to === deciding && fate === "flying" && progress < READABLE;
  const isDown = (node: string) => nodeOf(node)?.status === "crashed";
  // The learner's slow rejection is old news by the next decision.
  const hasMovedOn =
    deciding !== null || acceptors.some(({ id, accepted }) => id === you && accepted !== null);
  const running = proposers.filter(({ id }) => !isDown(id));
  // In the final challenge, a proposer whose partner has crashed both fills and labels the jars.
  const solo = isChallenge && running.length === 1 ? (batch?.label ?? batch?.jam) : null;
  const news = newsIn(
    messages.filter(
      (one) =>
        one.label !== "any value?" &&
        !isTooFar(one) &&
        !(hasMovedOn && one.from === you && one.label.startsWith("reject")) &&
        !(facts.hasSecrets && isDown(one.to)) &&
        ends.some(({ id }) => isOn(id)(one)) &&
        (deciding === null || isOn(deciding)(one)),
    ),
  );
  // The proposers' faces show the damage only after the last replies have arrived.
  // With ballots, a later round can break a tie.
  const isTied =
    !hasBallots &&
    chosen?.length === 0 &&
    isTie(acceptors.filter((one) => !one.isDown).map(({ accepted }) => accepted?.value ?? null));
  const isDismayed =
    (chosen?.length ?? 0) > 1 &&
    proposers.every(
      ({ state, proposal }) => state !== "accepting" || !chosen?.includes(proposal ?? ""),
    );
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      {hasBelt && (
        <>
          <Scenery y={floor} width={width} height={height - floor} rx={12} fill={SCENERY.sand} />
          {isPlanning && (
            <At y={floor}>
              <Starts write={facts.write} width={width} height={height - floor} />
            </At>
          )}
          {deciding === null && !isPlanning && (
            <At x={12} y={height - 18}>
              <Batch
                batch={solo ? { label: solo, jam: solo } : batch!}
                width={width - 16}
                scale={isWide ? 1.12 : 0.9}
              />
            </At>
          )}
        </>
      )}
      {(chosen || facts.hasSecrets) && deciding === null && (
        <At x={width / 2} y={isWide ? 20 : 15}>
          <Verdict chosen={chosen} isTied={isTied} />
        </At>
      )}
      {ends
        .filter(({ id }) => you !== null || !(facts.hasSecrets && isDown(id)))
        // A learner's links appear once there is something to learn.
        .filter(
          ({ isProposer }) => isProposer || acceptors.some(({ accepted }) => accepted !== null),
        )
        .flatMap(({ id, sign, y, isProposer }) =>
          acceptors.map((acceptor, row) => (
            <Wire
              key={id + acceptor.id}
              a={id}
              b={acceptor.id}
              from={[
                width / 2 + sign * (width / 2 - 2 * side),
                isProposer ? middle + 0.45 * (yOf(row) - middle) : y + 0.1 * (yOf(row) - middle),
              ]}
              to={[width / 2 + (sign * station[0]) / 2, yOf(row)]}
              messages={news}
              hasLabel={isWide && isProposer && !(isForChild && hasBallots)}
            />
          )),
        )}
      {acceptors.map((acceptor, row) => (
        <At key={acceptor.id} x={width / 2} y={yOf(row)}>
          <Station
            acceptor={acceptor}
            width={station[0]}
            height={isWide && you !== null ? Math.min(80, station[1]) : station[1]}
            hasBallots={hasBallots}
            isHidden={
              (deciding !== null && deciding !== acceptor.id) ||
              (facts.hasSecrets && acceptor.isDown)
            }
          />
        </At>
      ))}
      {proposers.map((proposer, i) => (
        <At key={proposer.id} x={i === 0 ? side : width - side} y={ends[i]!.y}>
          <Partner
            proposer={proposer}
            size={person}
            pad={
              isLab || (!isForChild && running.length < 2) || proposer.highest
                ? 2 * side - (isWide && !isForChild ? 14 : 8)
                : 0
            }
            // Several steps stop while the rejections are still in flight.
            isRejected={news.some(
              ({ to, label, fate }) =>
                to === proposer.id && fate !== "lost" && label.startsWith("reject"),
            )}
            needed={(acceptors.length >> 1) + 1}
            hasBallots={hasBallots}
            isHidden={deciding !== null && deciding !== proposer.id}
            isDismayed={isDismayed}
            isTied={isTied}
          />
          {i === 0 && printed && !isForChild && deciding === null && isDown(proposer.id) && (
            <At y={person / 2 + 18} scale={isWide ? 1.15 : 1}>
              <Label value={printed} y={0} />
              <Text y={30} text={"printed\nalready"} size={13} />
            </At>
          )}
          {isWide &&
            hasBallots &&
            !isLab &&
            !isForChild &&
            deciding === null &&
            nodeOf(proposer.id)?.status !== "paused" && (
              <At y={-person / 2 - 25}>
                <Intent proposer={proposer} isDismayed={isDismayed} />
              </At>
            )}
        </At>
      ))}
      {sleeper && (
        <At x={side} y={middle + 0.75 * person}>
          <Partner
            proposer={sleeper}
            size={person}
            pad={0}
            needed={0}
            hasBallots={false}
            isHidden={false}
            isDismayed={false}
          />
        </At>
      )}
      <At x={width - 4} y={height - (isWide ? 38 : 26)}>
        <Tray pitch={isWide ? 62 : 42} />
      </At>
      {learners.map((learner, i) => (
        <At
          key={learner.id}
          x={isLab && i === 0 ? side : width - side}
          y={isLab ? 0.7 * person : ends[proposers.length + i]!.y}
        >
          <Listener
            learner={learner}
            emblem={LEARNER_EMBLEMS[i]!}
            size={isLab ? 0.75 * person : person}
            cuts={isLab ? acceptors.filter(({ id }) => isCut(id, learner.id)).length : 0}
          />
        </At>
      ))}
      {!isWide &&
        !isLab &&
        !isForChild &&
        proposers.map(({ id }, i) => {
          const own = news.filter(isOn(id));
          const reports = own.filter(({ label }) => label.includes("has"));
          // Naming only one of two different reports would favor it.
          if (new Set(reports.map(({ label }) => label)).size > 1) return null;
          const last = reports.at(-1) ?? own.at(-1);
          // The slates and the proposer's status already show a yes that has arrived.
          if (last?.fate === "arrived" && isYes(last)) return null;
          return (
            last && (
              <Chip
                key={id}
                x={i === 0 ? 4 : width - 4}
                y={48}
                anchor={i === 0 ? "start" : "end"}
                {...chipOf(last)}
              />
            )
          );
        })}
      {hasBelt && deciding !== null && (
        <At y={floor}>
          <Desk
            messages={messages.filter(({ to }) => to === deciding)}
            width={width}
            height={height - floor}
          />
        </At>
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
      ? "A timeline shows when each proposer starts. Each phase takes 0.2 seconds plus a disk write. If Bob goes first, Alice is rejected and retries after 0.2 seconds."
      : facts.acceptors
          .filter(
            ({ id, isDown }) =>
              (deciding === null || deciding === id) && !(facts.hasSecrets && isDown),
          )
          .map(({ id, accepted }) => `${id} has accepted ${accepted?.value ?? "nothing"}.`)
          .join(" ") || "The acceptors’ slates are hidden.",
  Picture,
} satisfies Drawing<Factory>;
