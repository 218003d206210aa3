/** The diagram at full size. In two beats, the learner can move its cut. */
import { useState } from "react";
import type { Town } from "../../../../protocols/global-snapshot/town.ts";
import { At, Chip, SCENERY, Scenery, Text, type PictureProps } from "../../kit/index.ts";
import { Cheer } from "../../kit/Cheer.tsx";
import { Thumb } from "../../kit/Thumb.tsx";
import { createDial } from "../../kit/use-dial.ts";
import { Accusation } from "./Accusation.tsx";
import { balanceBefore } from "./balance-before.ts";
import { Diagram, scaleOf } from "./Ledger.tsx";
import { Sum } from "./Sum.tsx";

/** The time between two places of a cut, in simulated µs. */
const STEP = 25_000;
const LABELS = { forward: "in transit", backward: "counted twice" };

/** Returns the facts as they would be if these banks had recorded at these times. */
function withCut(facts: Town, moved: Readonly<Record<string, number>>): Town {
  const { diagram, audit, banks } = facts;
  const cutAt = (id: string) =>
    moved[id] ?? diagram.events.find(({ node, cut }) => cut && node === id)?.at ?? Infinity;
  const isInside = ({ node, at }: { node: string; at: number }) => at < cutAt(node);
  const balanceOf = (id: string) => balanceBefore(facts, id, cutAt(id));
  const events = diagram.events.map((event) =>
    event.cut
      ? { ...event, at: cutAt(event.node), mark: `records ${balanceOf(event.node)}` }
      : event,
  );
  const messages = diagram.messages
    .filter(({ control }) => !control)
    .map(({ crosses: _, ...message }) => {
      const isSent = isInside(events[message.sending]!);
      const isReceived = message.receipt !== null && isInside(events[message.receipt]!);
      const crosses: keyof typeof LABELS = isSent ? "forward" : "backward";
      return isSent === isReceived
        ? { ...message, label: "" }
        : { ...message, crosses, label: LABELS[crosses] };
    });
  const balances = banks.map(({ id }) => balanceOf(id));
  const total = balances.reduce((sum, balance) => sum + balance, 0);
  return {
    ...facts,
    diagram: { ...diagram, events, messages },
    audit: { ...audit, balances, total },
  };
}

/** Returns the facts with only the markers and the recordings of the channels that caught coins. */
function withCatches(facts: Town): Town {
  const banks = facts.banks.map((bank) => ({
    ...bank,
    inlets: bank.inlets.filter(({ coins }) => coins > 0),
  }));
  const messages = facts.diagram.messages.filter(
    ({ control, from, to }) =>
      !control ||
      banks.some(({ id, inlets }) => id === to && inlets.some((one) => one.from === from)),
  );
  return { ...facts, banks, diagram: { ...facts.diagram, messages } };
}

/** Adds up the photos, but checks only the cut, because a consistent one can still miss coins. */
function CutVerdict({ facts: { audit, diagram }, size }: { facts: Town; size: number }) {
  const isBroken = diagram.messages.some(({ crosses }) => crosses === "backward");
  const missed = audit.money - (audit.total ?? audit.money);
  const note = missed > 0 ? `The other ${missed} coins are in transit.` : "Nothing is in transit.";
  return (
    <>
      <Chip
        y={-0.5 * size}
        text={`${audit.balances.join(" + ")} = ${audit.total}`}
        size={size}
        hue={isBroken ? "bad" : "purple"}
        look={isBroken ? "solid" : "soft"}
      />
      <Text
        y={0.5 * size + 11}
        text={isBroken ? "Coins arrive before they’re sent!" : note}
        size={Math.max(13, 0.7 * size)}
        hue={isBroken ? "bad" : "good"}
      />
    </>
  );
}

export function CloseUp({ facts: actual, width, height, time }: PictureProps<Town>) {
  const [moved, setMoved] = useState<Readonly<Record<string, number>>>({});
  const isHeist = actual.view === "heist";
  const isMovable = (isHeist || actual.view === "movable") && actual.audit.total !== null;
  const facts = isMovable ? withCut(actual, moved) : actual;
  const { diagram } = facts;
  const [zoom, band] = width < 500 ? [1, 34] : [1.4, 44];
  const bottom = height - 66 * zoom;
  const size = { width: width / zoom, height: (bottom - band) / zoom };
  const { xOf, yOf } = scaleOf(diagram, size.width, size.height);
  const moments = Array.from({ length: 43 }, (_, i) => diagram.from + (i + 4.4) * STEP);
  const isBroken = diagram.messages.some(({ crosses }) => crosses === "backward");
  const recordsChannels = facts.banks.some(({ inlets }) =>
    inlets.some(({ state }) => state !== "idle"),
  );
  const hasMarkers = recordsChannels && facts.banks.length > 2;
  const isPerfectCrime = isHeist && isBroken && facts.audit.total === facts.audit.money;
  const goal = isPerfectCrime
    ? "Two errors cancel out!"
    : `Goal: ${facts.audit.money}, but inconsistent`;
  const isAboutCut = isMovable && !isHeist;
  const ifConsistent = facts.audit.total === facts.audit.money ? "possible" : "incomplete";
  const aboutCut = isBroken ? "impossible" : ifConsistent;
  const aboutTotal = isPerfectCrime ? "fooled" : undefined;
  const verdict = isBroken ? "✗ Inconsistent cut" : "✓ Consistent cut";
  return (
    <>
      <Scenery width={width} height={height} fill={isPerfectCrime ? SCENERY.dawn : SCENERY.sky} />
      <Text
        x={12}
        y={band / 2}
        anchor="start"
        text={isHeist ? goal : "← in the snapshot"}
        size={15 * zoom}
      />
      <Text
        x={width - 12}
        y={band / 2}
        anchor="end"
        text={isMovable ? verdict : "after it →"}
        hue={isMovable ? (isBroken ? "bad" : "good") : "ink"}
        size={15 * zoom}
      />
      <At y={band} scale={zoom}>
        <Diagram
          facts={hasMarkers && facts.audit.total !== null ? withCatches(facts) : facts}
          {...size}
          time={time}
          only={null}
          hasMarkers={hasMarkers}
        />
        {isMovable &&
          diagram.events
            .filter(({ cut }) => cut)
            .map(({ node, at }) => (
              <Thumb
                key={node}
                dial={createDial(
                  `The cut on timeline ${facts.banks.findIndex(({ id }) => id === node) + 1}`,
                  moments,
                  [at, (moment) => setMoved((cuts) => ({ ...cuts, [node]: moment }))],
                  (moment) => `${(moment / 1e6).toFixed(2)} s`,
                )}
                at={(moment) => [xOf(moment), yOf(node) + (node === facts.banks[0]!.id ? 18 : -18)]}
                isBare
              />
            ))}
      </At>
      {width >= 500 && (
        <Accusation
          audit={facts.audit}
          at={[width / 2, bottom + 43]}
          reach={312}
          isLow
          reaction={isAboutCut ? aboutCut : aboutTotal}
        />
      )}
      <At x={width / 2} y={bottom + 32 * zoom}>
        {isAboutCut ? (
          <CutVerdict facts={facts} size={18 * zoom} />
        ) : (
          <Sum facts={facts} size={18 * zoom} />
        )}
      </At>
      {isMovable && <Cheer when={isHeist ? isPerfectCrime : !isBroken} />}
    </>
  );
}
