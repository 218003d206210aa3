/** Alice in her restaurant, the agents that she can only send messages to, and a table with the step's detail. */
import type { ComponentType } from "react";
import type { Restaurant } from "../../../../protocols/agents/restaurant.ts";
import {
  At,
  Bubble,
  Chip,
  Clickable,
  Explained,
  FAINT,
  Link,
  Person,
  SCENERY,
  Scenery,
  shareLeft,
  Text,
  Timer,
  useEnvironment,
  type Hue,
  type Mood,
  type PictureProps,
  type Traveler,
} from "../../kit/index.ts";
import { Agent, STATE_HUES } from "./Agent.tsx";
import { Bistro, Office, Town } from "./Buildings.tsx";
import { Causes } from "./Causes.tsx";
import { totalOf } from "./Details.tsx";
import { harmOf, reactionTo } from "./reactions.ts";
import { isPoll, trailOf } from "./trail.ts";
import { Workbench } from "./Workbench.tsx";

type Props = PictureProps<Restaurant>;

const MOOD_HUES: Partial<Record<Mood, Hue>> = { sad: "bad", worried: "warning", happy: "good" };

/** Draws the restaurant's front, and Alice with her timer and the last thing that she heard. */
function Front({ facts, width, height, time, deciding }: Props) {
  const { heard, reported, repeats, isLab } = facts;
  const { nodeOf, you, isForChild } = useEnvironment();
  const isDown = nodeOf("c1")?.status === "crashed";
  const size = Math.min(0.62 * width, 0.36 * height);
  const isHidden = deciding !== null && deciding !== "c1";
  // The auction's picture ends with the award, so it leaves out the task's timer and reports.
  const isAwarded =
    facts.detail === "none" && !isLab && facts.contractors.some(({ isHired }) => isHired);
  const timer =
    isHidden || isAwarded
      ? undefined
      : nodeOf("c1")?.timers.find(({ label }) => /deadline|timeout/i.test(label));
  const harm = isLab || isDown || deciding !== null ? null : harmOf(facts);
  // A double bill takes the place of the report, which would look like good news.
  const hasReports = !isHidden && !isDown && !isAwarded && harm !== "pays twice";
  const told = !hasReports ? [] : reported.length > 1 ? reported : heard ? [heard] : [];
  const isInTheDark =
    told.length === 0 && hasReports && !isLab && facts.detail === "bill" && facts.state !== null;
  const mood =
    told.length > 1 || told[0] === "failed"
      ? "worried"
      : told[0] === "completed"
        ? "happy"
        : "neutral";
  const reaction = isLab || isHidden || isDown ? null : reactionTo(facts, time);
  const y = height / 2 - (height < 180 && width > 120 ? 24 : 12);
  return (
    <>
      <At opacity={isDown ? 0.35 : 1}>
        <Bistro width={width} height={height} />
      </At>
      <Person
        id="c1"
        x={width / 2}
        y={y}
        size={size}
        mood={isDown ? "asleep" : (reaction?.mood ?? mood)}
      />
      {reaction && deciding === null && height >= 180 && (
        <Bubble
          x={width / 2}
          y={y - size / 2 - (timer ? 19 : 2)}
          text={width > 120 ? reaction.long : reaction.short}
          hue={MOOD_HUES[reaction.mood]}
          size={width > 120 ? 15 : 13}
        />
      )}
      {isDown && (
        <Chip
          x={width / 2}
          y={y + size / 2 + 35}
          text="crashed"
          hue="bad"
          look="solid"
          size={width > 120 ? 16 : 13}
        />
      )}
      {isLab && repeats > 0 && (
        <Chip
          x={width / 2}
          y={width > 120 ? 36 : 24}
          text={`${isForChild ? "Extra cakes" : "Done twice"}: ${repeats}`}
          hue="bad"
          look="solid"
          size={13}
        />
      )}
      {timer && (
        <Explained
          as="Timer: how much longer Alice waits for an answer"
          forChild="Timer: how much longer Mia will wait"
        >
          <Timer
            x={width - (width > 120 ? 30 : 20)}
            y={y - size / 2}
            size={width > 120 ? 30 : 20}
            left={shareLeft(timer, time)}
          />
        </Explained>
      )}
      <Text
        x={width / 2}
        y={y + size / 2 + 12}
        text={`${you === "c1" ? "You" : "c1"}${told.length > 0 || isInTheDark ? " heard" : ""}`}
        size={width > 120 ? 15 : 13}
      />
      {isInTheDark && (
        <Chip
          x={width / 2}
          y={y + size / 2 + 35}
          text="nothing"
          hue="warning"
          look="open"
          size={width > 120 ? 16 : 13}
        />
      )}
      {told.length > 1 && !isLab && (
        <Bubble
          x={width - 10}
          y={y + size / 2 + 40}
          side="right"
          text={width > 120 ? "Which is it? Do I pay?" : "Which?"}
          hue="bad"
          size={width > 120 ? 17 : 13}
        />
      )}
      {told.map((state, i) => (
        <Chip
          key={state}
          x={width / 2}
          y={y + size / 2 + (width > 120 ? 36 : 34) + 23 * i}
          text={state}
          hue={STATE_HUES[state]}
          size={width > 120 && told.length === 1 ? 16 : 13}
        />
      ))}
      {harm === "pays twice" && (
        <Chip
          x={width / 2}
          y={y + size / 2 + (width > 120 ? 36 : 34)}
          text={you === "c1" ? "pay twice" : harm}
          hue="bad"
          look="solid"
          size={width > 120 ? 16 : 13}
        />
      )}
    </>
  );
}

export function Street({
  Detail,
  ...props
}: Props & { readonly Detail: ComponentType<Props> | null }) {
  const { facts, messages, width, height, time, deciding } = props;
  const { isCutEitherWay, nodeOf } = useEnvironment();
  const isWide = width > 500;
  const scene = Detail ? (isWide ? (facts.detail === "bill" ? 310 : 280) : 204) : height;
  const [front, room] = isWide ? [170, 160] : [104, 98];
  const row = (scene - 12) / facts.contractors.length;
  const size = Math.min(isWide ? 124 : 52, 0.8 * row);
  const x = width - room - size / 2 - (isWide ? 22 : 16);
  // Once the work has started, the auction's leftover arrows would only distract.
  const isLeftover = ({ fate, label }: Traveler) =>
    facts.state !== null &&
    /^(bid|your price)/.test(label) &&
    (fate === "arrived" || (fate === "lost" && facts.detail !== "none"));
  // An old arrow would seem to reach a crashed node, to come from one, or to report on work that has since failed.
  const isOutdated = ({ fate, from, to }: Traveler) =>
    fate === "arrived" &&
    deciding !== "c1" &&
    ([from, to].some((id) => nodeOf(id)?.status === "crashed") ||
      (facts.state === "failed" && facts.heard === "working"));
  // A message that hasn't moved yet would hide the one that caused it, and the auction ends with the award.
  const isStale = (one: Traveler) =>
    isLeftover(one) ||
    isOutdated(one) ||
    (facts.detail === "none" && one.label === "submitted") ||
    (one.fate === "flying" && one.progress === 0);
  const known = messages.filter(
    (one) => !isStale(one) && (!deciding || (one.to === deciding && one.fate !== "lost")),
  );
  // With four links, the label of a lost message would cover the next link's label.
  const hasLoss = (id: string): boolean =>
    facts.isLab && known.some(({ from, to, fate }) => fate === "lost" && [from, to].includes(id));
  const isAlone = facts.contractors.length === 1;
  const latest = known.at(-1);
  // On a phone, the links of several agents have no labels, so a lost poll is named below them.
  const hasLostPoll =
    !isWide && !isAlone && !facts.isLab && latest?.fate === "lost" && isPoll(latest);
  // A cancellation doesn't stop a save that has begun.
  const isSaving =
    (facts.state === "working" || facts.state === "canceled") &&
    facts.save !== null &&
    time < facts.save.to;
  const note = isSaving ? "Saving…" : facts.isRecognized ? `Seen ID ${facts.job}!` : null;
  const office = { x: x - size / 2 - 1, y: isAlone ? Math.max(3, row / 2 - size / 2 - 22) : 2 };
  // On a phone, a lone agent's floor is lower, to make room for two tickets.
  const floors = facts.contractors.map(
    (_, i) => row * (i + 0.5) + size / 2 + (isAlone && !isWide ? 18 : 3),
  );
  const bench = { width: width - office.x - 15, height: scene - 22 - floors[0]! };
  const restaurant = <Front {...props} width={front} height={scene - 18} />;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Scenery
        y={scene - 12}
        width={width}
        height={height - scene + 12}
        rx={10}
        fill={SCENERY.wood}
      />
      <At x={front}>
        <Town width={office.x - front} height={scene - 12} />
      </At>
      <At x={6} y={8}>
        {facts.isLab ? (
          <Clickable
            subject={{ type: "node", id: "c1" }}
            x={-3}
            y={-4}
            width={front + 6}
            height={scene - 12}
          >
            {restaurant}
          </Clickable>
        ) : (
          restaurant
        )}
      </At>
      <At {...office}>
        <Office
          width={width - office.x - 3}
          height={scene - 10 - office.y}
          floors={floors.map((y) => y - office.y)}
          bay={size + 4}
          hasRoof={office.y > 34}
        />
      </At>
      {isAlone && (
        <At x={(office.x + width - 3) / 2} y={scene - 14 - bench.height / 2}>
          <Workbench {...props} {...bench} />
        </At>
      )}
      {facts.contractors.map((agent, i) => {
        const y = row * (i + 0.5) + 2;
        const from = [front + 6, facts.isLab || isAlone ? y : (scene / 2 + 2 * y) / 3] as const;
        const to = [x - size / 2 - 2, y] as const;
        return (
          <g key={agent.id}>
            <At x={x} y={y}>
              <Agent
                agent={agent}
                size={size}
                row={row}
                room={room}
                note={isAlone && deciding === null ? note : null}
                isWrong={isAlone && deciding === null && harmOf(facts) === "but wrong"}
                isBidding={facts.detail === "none" || (facts.isLab && agent.tickets.length === 0)}
                showsInterruption={facts.isLab}
                hasIds={facts.isLab || facts.detail === "bill"}
                isHidden={deciding === "c1"}
              />
            </At>
            {deciding !== null && isCutEitherWay("c1", agent.id) ? (
              // The learner can't tell a broken link from a silent agent.
              <polyline points={[from, to].join(" ")} strokeWidth={2} style={{ stroke: FAINT }} />
            ) : (
              <Link
                a="c1"
                b={agent.id}
                {...{ from, to }}
                messages={known}
                hasLabel={isWide && !hasLoss(agent.id)}
              />
            )}
            {isAlone && (
              <Causes
                trail={trailOf(facts, known)}
                copies={facts.copies}
                {...{ from, to, isWide }}
                gap={Detail ? 27 : 21}
              />
            )}
          </g>
        );
      })}
      {!isWide && (
        <Caption {...props} messages={known} x={(front + 6 + office.x) / 2} y={row / 2 - 10} />
      )}
      {hasLostPoll && (
        <Chip x={(front + 6 + office.x) / 2} y={scene - 20} text="Lost: poll" hue="bad" size={13} />
      )}
      {Detail && (
        <At x={8} y={scene}>
          <Detail {...props} width={width - 16} height={height - scene - 8} />
        </At>
      )}
      {height < 250 && facts.detail === "bill" && (
        <Chip
          x={width / 2 - (isWide ? 50 : 20)}
          y={height - 28}
          text={`Bill: $${totalOf(facts)}`}
          hue={facts.charges.length > 1 ? "bad" : "good"}
          look="solid"
          size={isWide ? 18 : 14}
        />
      )}
    </>
  );
}

/** Names the latest message above a link that is too short for a label. */
function Caption({ facts, messages, x, y }: Props & { readonly x: number; readonly y: number }) {
  const last = messages.at(-1);
  if (!last || facts.contractors.length > 1) return null;
  const isLost = last.fate === "lost";
  // A task's number stays on the same line as the word before it.
  const label = last.label.replace("task ", "task\u00A0");
  return (
    <Bubble
      x={x}
      y={y}
      max={72}
      text={isLost ? `Lost: ${label}` : label}
      hue={isLost ? "bad" : undefined}
      size={13}
    />
  );
}

export const describeAgents = ({ facts, deciding }: Props): string =>
  facts.contractors
    .map(
      ({ id, bid, tickets }) =>
        `${id}: ${bid === null ? "no bid" : `bid $${bid}`}${deciding === "c1" ? "" : tickets.map(({ number, state }) => `, task ${number} ${state}`).join("")}.`,
    )
    .join(" ");
