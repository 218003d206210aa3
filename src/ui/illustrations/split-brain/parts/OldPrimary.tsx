import type { Album } from "../../../../protocols/fenced-failover/pictures.ts";
import { Bubble, Emblem, Explained, useEnvironment } from "../../kit/index.ts";
import { NARROW, WIDE } from "./Network.tsx";

interface OldPrimaryProps {
  readonly facts: Album;
  readonly isWide: boolean;
}

/** Shows A's side of being replaced: frozen in midsentence, surprised by the fence, or haunting the disk. */
export function OldPrimary({ facts: { keepers, erased, rejected }, isWide }: OldPrimaryProps) {
  const status = useEnvironment().nodeOf("n1")?.status;
  if (status === "crashed" && erased) {
    return (
      <>
        <Explained as="Ghost: a write whose sender is already down">
          <Emblem
            name="ghost"
            x={isWide ? 120 : 78}
            y={isWide ? 410 : 210}
            size={isWide ? 66 : 32}
          />
        </Explained>
        {isWide && (
          <Bubble x={112} y={372} text={"Boo! A sent me\nages ago."} hue="bad" size={16} />
        )}
        {!isWide && <Bubble x={60} y={210} side="left" text="Boo!" hue="bad" size={13} />}
      </>
    );
  }
  // The bubble waits for B's crown, so that Alice's photo has finished moving.
  const isFrozen = status === "paused" && keepers[1]?.role === "primary";
  const isDeposed = rejected && keepers[0]?.role === "standby";
  if (!isFrozen && !isDeposed) return null;
  const text = isFrozen ? "I’m in\ncha…" : "I got\nreplaced?";
  const [x, y] = (isWide ? WIDE : NARROW)["n1"]!;
  return isWide ? (
    <Bubble
      x={x - (isFrozen ? 62 : 54)}
      y={y + (isFrozen ? 28 : 14)}
      side="left"
      text={text}
      size={15}
    />
  ) : (
    <Bubble x={x + 14} y={y - (isFrozen ? 56 : 32)} text={text} size={13} />
  );
}
