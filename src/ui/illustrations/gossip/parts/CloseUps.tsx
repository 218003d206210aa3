/** Close-ups in the middle of the square: two phones' screens, and the replies that the learner has had. */
import type { Call, Crowd, Fan } from "../../../../protocols/epidemic/crowd.ts";
import {
  Arrow,
  At,
  Chip,
  EDGE,
  Explained,
  hueOf,
  Panel,
  SURFACE,
  Text,
  tint,
} from "../../kit/index.ts";

interface PhoneProps {
  readonly owner: string;
  readonly news: Fan["news"];
  readonly x: number;
  readonly isWide: boolean;
  readonly isStruck?: boolean;
  readonly hasStamp: boolean;
}

function Phone({ owner, news, x, isWide, isStruck = false, hasStamp }: PhoneProps) {
  const hue = news ? hueOf(news.city) : "gray";
  const [w, h] = isWide ? [42, 56] : [38, 38];
  return (
    <At x={x}>
      <rect
        x={-w}
        y={-h}
        width={2 * w}
        height={2 * h}
        rx={12}
        strokeWidth={3}
        style={{ fill: SURFACE, stroke: EDGE }}
      />
      <rect
        x={4 - w}
        y={22 - h}
        width={2 * w - 8}
        height={2 * h - 30}
        rx={5}
        style={{ fill: tint(hue, 0.2) }}
      />
      <Text y={12 - h} text={owner} size={13} />
      <Text
        y={hasStamp ? -3 : 7}
        text={news?.city ?? "no news"}
        hue={hue}
        size={isWide && news ? 15 : 13}
        isStruck={isStruck}
      />
      {news && hasStamp && (
        <Explained as="Timestamp: when that update was written">
          <Text
            y={isWide ? 24 : 17}
            text={`${(news.written / 1e6).toFixed(1)} s`}
            size={isWide ? 21 : 14}
          />
        </Explained>
      )}
    </At>
  );
}

interface TwoPhonesProps {
  readonly facts: Crowd;
  /** The call that replaced the receiver's copy. */
  readonly call: Call;
  readonly isWide: boolean;
}

/** Draws what the sender and the receiver had before a call, and why the receiver took the sender's copy. */
export function TwoPhones({ facts: { calls }, call, isWide }: TwoPhonesProps) {
  const known = calls.findLast((one) => one.from === call.to && one.city && one.city !== call.city);
  const old = known?.news ?? null;
  const [gap, h] = isWide ? [72, 66] : [60, 44];
  return (
    <g>
      <Panel x={-gap - 52} y={-h} width={2 * gap + 104} height={2 * h + 24} />
      <Phone
        hasStamp={old !== null}
        x={-gap}
        owner={`${call.to} had`}
        news={old}
        isWide={isWide}
        isStruck={old !== null}
      />
      <Phone hasStamp={old !== null} x={gap} owner={call.from} news={call.news} isWide={isWide} />
      <Arrow
        from={[gap - 46, 0]}
        to={[46 - gap, 0]}
        hue={old ? hueOf(call.city ?? "") : "blue"}
        width={4}
      />
      <Text
        y={h + 9}
        text={old ? "The later timestamp wins." : "Compare, then copy."}
        size={isWide ? 15 : 13}
      />
    </g>
  );
}

/** Draws a row with the outcome of each of a fan's latest pushes. */
export function History({
  calls,
  isWide,
}: {
  readonly calls: readonly Call[];
  readonly isWide: boolean;
}) {
  const pitch = isWide ? 136 : 70;
  return calls.map(({ to, result }, i) => {
    const isNew = result === "news";
    return (
      <Explained
        key={i}
        as={
          isNew ? "Useful push: that friend hadn’t heard" : "Wasted push: that friend already knew"
        }
      >
        <Chip
          x={pitch * (i - (calls.length - 1) / 2)}
          width={pitch - 8}
          text={`${isNew ? "✓" : "✗"} ${to}${isWide ? (isNew ? ": useful" : ": wasted") : ""}`}
          hue={isNew ? "good" : "gray"}
          size={isWide ? 15 : 13}
        />
      </Explained>
    );
  });
}
