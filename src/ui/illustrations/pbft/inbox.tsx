/** The learner's desk as the next primary, where each view-change message opens in turn. */
import type { Evidence, Inbox } from "../../../protocols/pbft/inbox.ts";
import {
  At,
  Chip,
  EDGE,
  Envelope,
  Mark,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Building, Ticket, Truck } from "./parts/Building.tsx";
import { OpenLetter } from "./parts/OpenLetter.tsx";

const isValid = ({ request, signedAs }: Evidence): boolean => request === null || signedAs === 1;

/** Returns the messages that the learner can read: those that have arrived, and the one that is next. */
function opened({ facts: { arrived, flying }, messages }: PictureProps<Inbox>): Evidence[] {
  const isClose = ({ from }: Evidence) =>
    messages.some(
      (one) => one.from === from && one.label.startsWith("view-change") && one.progress > 0.55,
    );
  return [...arrived, ...flying.filter(isClose).slice(0, 1)];
}

function Picture(props: PictureProps<Inbox>) {
  const { facts, width, height, messages } = props;
  const { id, senders, arrived } = facts;
  const [scale, size, font] = width > 500 ? [1.55, 130, 21] : [1, 88, 15];
  const [row, floor, eaves] = [0.26 * height, 0.62 * height, 0.8 * height];
  const readable = opened({ ...props, messages: messages.filter(({ to }) => to === id) });
  const counted = arrived.filter(isValid).map(({ from }) => from);
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <rect
        x={8}
        y={10}
        width={width - 16}
        height={floor - 10}
        rx={10}
        strokeWidth={1.6}
        style={{ fill: SCENERY.wood, stroke: EDGE }}
      />
      {senders.map((from, i) => {
        const letter = readable.find((one) => one.from === from);
        const isChecked = arrived.some((one) => one.from === from);
        const progress = messages.findLast((one) => one.from === from && one.to === id)?.progress;
        return (
          <At key={from} x={10 + ((width - 20) * (i + 0.5)) / senders.length} y={row} scale={scale}>
            {letter ? (
              <>
                <OpenLetter label={`view-change\nfrom ${from}`}>
                  {letter.request === null ? (
                    <Text y={4} text="empty" />
                  ) : (
                    <>
                      <Ticket width={100} height={46} />
                      <Text y={-9} text={`#1 ${letter.request}`} size={16} />
                      <Text y={11} text={`signed as #${letter.signedAs ?? "?"}`} size={13} />
                    </>
                  )}
                </OpenLetter>
                {isChecked && <Mark kind={isValid(letter) ? "check" : "cross"} y={-50} size={22} />}
                <Chip
                  y={80}
                  text={isChecked ? (isValid(letter) ? "counts" : "forged") : "arriving"}
                  hue={isChecked ? (isValid(letter) ? "good" : "bad") : "gray"}
                  look={isChecked ? "solid" : "open"}
                  size={15}
                />
              </>
            ) : (
              <At y={60 * (progress ?? 0) - 30}>
                <Envelope hue="gray" size={64} />
                <Text y={38} text={`from ${from}`} size={13} />
              </At>
            )}
          </At>
        );
      })}
      <At x={0.2 * width} y={eaves}>
        <Building width={size} height={0.52 * size} roof={0.36 * size} hasHorns={false} />
        <Text y={0.26 * size} text={`${id} (you)`} size={font} />
      </At>
      {width > 500 && (
        <At x={0.37 * width} y={eaves + 0.52 * size + 6} scale={1.3}>
          <Truck hue="gray" />
        </At>
      )}
      <Text x={0.7 * width} y={eaves - 0.1 * size} text="Counted so far" size={font} />
      {["yours", ...counted].map((name, i, all) => (
        <Chip
          key={name}
          x={0.7 * width + 3.7 * font * (i - (all.length - 1) / 2)}
          y={eaves + 0.26 * size}
          width={3.4 * font}
          text={name}
          hue="good"
          look="solid"
          size={font}
        />
      ))}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { id, arrived } }) =>
    `View-change messages that ${id} has checked: ${arrived.length}. Valid: ${arrived.filter(isValid).length}.`,
  Picture,
} satisfies Drawing<Inbox>;
