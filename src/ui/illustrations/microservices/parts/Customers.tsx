/** The Shop's customers, and how their requests ended. */
import type { Store } from "../../../../protocols/microservices/pictures.ts";
import {
  At,
  Bubble,
  Chip,
  EDGE,
  Emblem,
  Panel,
  Person,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { outlookOf } from "./outlook.ts";
import { hueAt } from "./props.tsx";

const RESULTS = {
  served: { word: "served", hue: "good", mood: "happy" },
  fallback: { word: "fallback", hue: "warning", mood: "neutral" },
  failed: { word: "failed", hue: "bad", mood: "sad" },
  unknown: { word: "timed out", hue: "bad", mood: "worried" },
  waiting: { word: "waiting", hue: "gray", mood: "asleep" },
} as const;

/** The emblem and the words on a customer's phone. */
const SCREENS = {
  idle: ["shopping-cart", "Buy now"],
  waiting: ["hourglass-not-done", "Loading…"],
  paid: ["party-popper", "Ordered!"],
  served: ["sparkles", "Just for you"],
  fallback: ["glowing-star", "Bestsellers"],
  failed: ["collision", "Error"],
  unknown: ["collision", "Error"],
} as const;

/** A lone customer says this about each result. */
const REMARKS = {
  served: "That was\neasy!",
  fallback: "Good\nenough!",
  failed: "Just take\nmy money!",
  unknown: "So… did\nit work?",
};

interface Props {
  readonly facts: Store;
  readonly width: number;
  readonly height: number;
  readonly time: number;
  /** Hides the old results, which would look like the answer to a role-play's question. */
  readonly isDeciding?: boolean;
}

/** Returns the face of the customer who orders, or of the one who views a page. */
const lookOf = (isOrder: boolean, isForChild: boolean): number =>
  isOrder ? 2 : isForChild ? 1 : 3;

/** Draws a card below the origin, with one customer who stands for all orders or all page views. */
function Outlook({
  facts,
  width,
  height,
  time,
  isDeciding,
  isOrder,
}: Props & { readonly isOrder: boolean }) {
  const { isForChild } = useEnvironment();
  const outlook = outlookOf(facts, isOrder, time);
  const result = isDeciding && outlook !== "waiting" ? null : outlook && RESULTS[outlook];
  const size = width > 100 ? 17 : 13;
  return (
    <>
      <Panel
        x={3 - width / 2}
        y={0}
        width={width - 6}
        height={height}
        hue={result?.hue ?? "gray"}
      />
      <Text
        y={size + 1}
        text={isOrder ? "order" : "page view"}
        size={size}
        hue={hueAt(isOrder ? "pay" : "recs")}
      />
      <Person
        look={lookOf(isOrder, isForChild)}
        y={height / 2}
        size={Math.min(0.8 * width, height - 4 * size)}
        mood={result?.mood ?? "neutral"}
      />
      {result && (
        <Chip
          y={height - size - 2}
          text={result.word}
          hue={result.hue}
          look={result.hue === "bad" ? "solid" : "soft"}
          size={size}
        />
      )}
    </>
  );
}

/** Draws the latest customer with their phone. */
function Shopper({ facts: { recent, threads }, width, height }: Props) {
  const { isForChild } = useEnvironment();
  const thread = threads.find((one) => one !== null);
  const visit = thread ? undefined : recent.at(-1);
  const isOrder = thread ? thread.service !== "recs" : visit?.isOrder;
  const [emblem, words] =
    SCREENS[
      isOrder && visit?.result === "served"
        ? "paid"
        : (visit?.result ?? (thread ? "waiting" : "idle"))
    ];
  const result = visit && RESULTS[visit.result];
  const size = width > 100 ? 37 : 24;
  return (
    <At y={0.36 * height}>
      <Person
        look={lookOf(isOrder ?? true, isForChild)}
        y={4.2 * size}
        size={2.7 * size}
        mood={result?.mood ?? "neutral"}
      />
      {isForChild && <Chip y={5.2 * size} text={isOrder === false ? "Ben" : "Mia"} size={13} />}
      <rect
        x={4 - width / 2}
        y={-2.3 * size}
        width={width - 8}
        height={4.8 * size}
        rx={12}
        strokeWidth={3}
        style={{ fill: result ? tint(result.hue) : SURFACE, stroke: EDGE }}
      />
      <Emblem
        name={(isOrder ?? isForChild) ? "package" : "running-shoe"}
        y={-1.2 * size}
        size={1.5 * size}
      />
      <path d={`M${-0.38 * width} ${-0.2 * size} h${0.76 * width}`} style={{ stroke: EDGE }} />
      {isOrder !== undefined && (
        <Text
          y={-2.3 * size - 15}
          text={isOrder ? "order" : "page view"}
          size={width > 100 ? 18 : 13}
          hue={hueAt(isOrder ? "pay" : "recs")}
        />
      )}
      {visit && width > 100 && (
        <Bubble
          y={5.7 * size}
          side="below"
          text={
            isForChild && isOrder && visit.result === "failed"
              ? "I’m still\nhungry!"
              : REMARKS[visit.result]
          }
          size={16}
        />
      )}
      <Emblem name={emblem} y={0.7 * size} size={1.2 * size} />
      <Text y={1.8 * size} text={words} size={width > 100 ? 16 : 13} />
    </At>
  );
}

/** Returns whether the store has had so few customers that the picture follows them one at a time. */
export const isQuiet = ({ isScored, isLab, recent, threads }: Store): boolean =>
  !isScored && !isLab && recent.length + threads.filter(Boolean).length <= 2;

/** Draws how the orders and the page views are going, below the origin. In a quiet store, one customer gets all of the space. */
export function Customers(props: Props) {
  const { facts, width, height } = props;
  const { orders, failedOrders, paidOrders, failedPages, isScored, isLab } = facts;
  const { nodeOf } = useEnvironment();
  const stuck = facts.threads.filter(
    (call) => call && call.service !== "recs" && (nodeOf(call.service)?.status ?? "up") !== "up",
  ).length;
  const isRoomy = width > 100;
  const size = isRoomy ? 16 : 13;
  const card = (isScored ? 0.3 : 0.36) * height;
  if (isQuiet(facts)) return <Shopper {...props} />;
  return (
    <>
      {[true, false].map((isOrder, i) => (
        <At key={i} y={12 + i * (card + 8)}>
          <Outlook {...props} height={card} isOrder={isOrder} />
        </At>
      ))}
      {isScored && (
        <>
          <Chip y={0.735 * height} text={`${paidOrders} orders\npaid`} hue="good" size={size} />
          <Chip
            y={0.89 * height}
            text={`${failedPages} page\nviews\nfailed`}
            hue={hueAt("recs")}
            size={size}
          />
        </>
      )}
      {!isScored && !isLab && stuck > 0 && paidOrders === orders && (
        <Chip
          y={0.88 * height}
          text={`${stuck} ${stuck > 1 ? "orders" : "order"}\nstuck`}
          hue="warning"
          look="solid"
          size={size}
        />
      )}
      {!isScored && !isLab && stuck === 0 && orders > 1 && paidOrders === orders && (
        <Chip
          y={0.88 * height}
          text={`All ${orders}\norders\nserved`}
          hue="good"
          look="solid"
          size={size}
        />
      )}
      {!isScored && !isLab && orders > 1 && failedOrders === 0 && paidOrders < orders && (
        <Chip
          y={0.88 * height}
          text={`${orders - paidOrders} of ${orders}\norders\ntimed out`}
          hue="bad"
          look="solid"
          size={size}
        />
      )}
      {!isScored && orders > 1 && failedOrders > 0 && (
        <Chip
          y={0.88 * height}
          text={`${failedOrders} of ${orders}\norders\nfailed`}
          hue="bad"
          look="solid"
          size={size}
        />
      )}
    </>
  );
}
