/** A service: a stall, and the calls that are queued in front of it. */
import type { Stall as Facts } from "../../../../protocols/microservices/pictures.ts";
import {
  At,
  Chip,
  Clickable,
  Emblem,
  Envelope,
  Explained,
  Mark,
  Text,
  useEnvironment,
} from "../../kit/index.ts";
import { QueuePlaces } from "./Plan.tsx";
import { EMBLEMS, hueAt, Storefront } from "./props.tsx";

interface Props {
  readonly stall: Facts;
  /** How many of the Shop's threads are waiting for it. */
  readonly callers: number;
  /** How many cards it charged after the Shop had stopped waiting. */
  readonly lateCharges: number;
  readonly width: number;
  readonly height: number;
  /** Hides what the Shop can't see. */
  readonly isHidden: boolean;
  /** Whether traffic is steady, so that the count of a short, healthy queue would only flicker. */
  readonly isBusy: boolean;
}

/** Draws the stall from its top left corner, with its calls below it. A call that has timed out is gray. */
export function Stall({ stall, callers, lateCharges, width, height, isHidden, isBusy }: Props) {
  const { id, abandoned, speed } = stall;
  const { nodeOf, isForChild } = useEnvironment();
  const status = isHidden ? "up" : (nodeOf(id)?.status ?? "up");
  const isRoomy = width > 150;
  const slowness = isForChild ? "So slow!" : `${Math.round(1 / speed)}× slower`;
  const notice = {
    up: speed < 1 && !isHidden ? slowness : lateCharges > 0 ? `${lateCharges} charged` : null,
    paused: "Paused",
    crashed: "Down",
  }[status];
  const [y, step] = [0.68 * height, width / 8];
  // The calls that reach a paused service haven't joined its queue yet.
  const length = isHidden ? 0 : Math.max(stall.length, status === "paused" ? callers : 0);
  const isRoutine = isBusy && !notice && length <= 4 && !abandoned.includes(true);
  const line = Array.from(
    { length: Math.min(length, isRoomy ? 8 : isRoutine ? 0 : 4) },
    (_, i) => abandoned[i],
  );
  // The envelopes of a long queue overlap.
  const span = step * Math.min(line.length, isRoomy ? 5 : 4);
  const pitch = (span - step) / Math.max(1, line.length - 1);
  return (
    <Clickable subject={{ type: "node", id }} x={-8} y={-9} width={width + 16} height={height + 14}>
      <Storefront
        width={width}
        height={height}
        hue={status === "crashed" ? "gray" : hueAt(id)}
        isAlarmed={notice !== null}
      />
      <Text x={width / 2} y={isRoomy ? 28 : 22} text={id} size={isRoomy ? 17 : 13} />
      <Emblem
        name={speed < 1 && !isHidden ? "snail" : EMBLEMS[id]}
        x={(notice ? 0.14 : isHidden ? 0.33 : 0.5) * width}
        y={y}
        size={(notice ? 0.42 : 0.5) * height}
      />
      {notice && (
        <Chip
          x={0.63 * width}
          y={y}
          text={notice}
          hue="bad"
          look="solid"
          size={isRoomy ? 15 : 13}
        />
      )}
      {isHidden && <Mark kind="unknown" x={0.67 * width} y={y} size={0.34 * height} />}
      {status === "crashed" && <Mark kind="cross" x={width - 4} size={24} />}
      {length === 0 && (
        <At y={height + 0.6 * step + 4}>
          <QueuePlaces step={step} hasHandle={id === "pay"} />
        </At>
      )}
      {line.map((isGone, i) => (
        <At key={i} x={width - step / 2 - i * pitch} y={height + 0.6 * step + 2}>
          <Explained
            as={
              isGone
                ? "Gray call: it timed out, but it’s still queued"
                : Boolean(notice) && "Envelope: a call that’s waiting at this service"
            }
          >
            <Envelope hue={isGone ? "gray" : hueAt(id)} size={0.88 * step} />
          </Explained>
        </At>
      ))}
      {length > (isBusy && !notice ? 4 : 0) && !isForChild && (
        <Text
          x={width - span - 4}
          y={height + 0.6 * step + 2}
          anchor="end"
          text={`${length} call${length > 1 ? "s" : ""}`}
          size={isRoomy ? 15 : 13}
          hue={length > 8 ? "bad" : undefined}
        />
      )}
    </Clickable>
  );
}
