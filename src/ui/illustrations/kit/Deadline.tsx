/** The countdown until a node gives up on a request. */
import { useEnvironment } from "./drawing.ts";
import { Explained } from "./Explained.tsx";
import { Timer } from "./Props.tsx";
import { shareLeft } from "./share-left.ts";

interface DeadlineProps extends Readonly<Record<"x" | "y" | "size" | "time", number>> {
  readonly id: string;
  /** The label of the node's timer. */
  readonly timer: string;
  /** A normal request ends with more than this fraction of its time left, so it never shows a countdown. */
  readonly shownBelow: number;
  /** The entry in the legend. */
  readonly as: `${string}: ${string}`;
}

export function Deadline({ id, timer, time, shownBelow, as, ...place }: DeadlineProps) {
  const running = useEnvironment()
    .nodeOf(id)
    ?.timers.find(({ label }) => label === timer);
  const left = running ? shareLeft(running, time) : 1;
  return (
    left < shownBelow && (
      <Explained as={as}>
        <Timer left={left} {...place} />
      </Explained>
    )
  );
}
