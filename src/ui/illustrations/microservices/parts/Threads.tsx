/** The Shop's threads as two rows of squares, with the bulkhead as a wall between them. */
import type { Store } from "../../../../protocols/microservices/pictures.ts";
import { color, EDGE, Explained, SURFACE } from "../../kit/index.ts";
import { hueAt } from "./props.tsx";

const PAGE_VIEW = {
  as: "Page view: a thread that’s handling one",
  forChild: "Balloon: a waiter is getting one",
} as const;
const ORDER = {
  as: "Order: a thread that’s handling one",
  forChild: "Lunch: a waiter is getting one",
} as const;
const legendOf = ({ service }: { readonly service: string }) =>
  service === "recs" ? PAGE_VIEW : ORDER;

/** Page views sit on the left and orders on the right, with the free threads in between. */
const sideOf = (thread: Store["threads"][number]): number =>
  !thread ? 0 : thread.service === "recs" ? -1 : 1;

interface Props extends Pick<Store, "threads" | "bulkhead"> {
  /** The distance between two squares. */
  readonly pitch: number;
}

export function Threads({ threads, bulkhead, pitch }: Props) {
  return (
    <>
      {threads
        .toSorted((a, b) => sideOf(a) - sideOf(b))
        .map((thread, i) => (
          <Explained
            key={i}
            as={thread !== null && legendOf(thread).as}
            forChild={thread !== null && legendOf(thread).forChild}
          >
            <rect
              x={(Math.floor(i / 2) + 0.15) * pitch}
              y={((i % 2) + 0.15) * pitch}
              width={0.7 * pitch}
              height={0.7 * pitch}
              rx={0.15 * pitch}
              style={{
                fill: thread ? color(hueAt(thread.service)) : SURFACE,
                stroke: thread ? "none" : color("gray"),
              }}
            />
          </Explained>
        ))}
      {bulkhead !== null && (
        <Explained
          as="Bulkhead: page views can’t take the threads beyond it"
          forChild="Wall: the waiters past it are saved for lunch"
        >
          <path
            d={`M${pitch * Math.ceil(bulkhead / 2)} 0 v${pitch} H${pitch * Math.floor(bulkhead / 2)} v${pitch}`}
            strokeWidth={0.14 * pitch}
            style={{ fill: "none", stroke: EDGE }}
          />
        </Explained>
      )}
    </>
  );
}
