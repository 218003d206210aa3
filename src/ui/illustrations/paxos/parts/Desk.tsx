/** An acceptor's desk in a role-play: the message that it has to handle, and the places where that can go. */
import {
  At,
  Chip,
  Clickable,
  Emblem,
  Text,
  Token,
  useEnvironment,
  type Traveler,
} from "../../kit/index.ts";
import { chipOf } from "./Wire.tsx";

/** Maps each choice's label to its emblem. */
const EMBLEMS = {
  "Promise 2": "handshake",
  "Reject it": "wastebasket",
  "Wait for fig first": "inbox-tray",
  "Accept fig": "memo",
  "Reply to Bob": "outbox-tray",
  "Save it to disk": "floppy-disk",
  "Just promise": "handshake",
  "Promise, report kiwi": "megaphone",
} as const;

/** Lists the choices of each decision, and the start of the label of the message that it's about. */
const DECISIONS: readonly { about: string; labels: (keyof typeof EMBLEMS)[] }[] = [
  { about: "accept 1", labels: ["Accept fig", "Reject it"] },
  { about: "prepare 2", labels: ["Promise 2", "Reject it", "Wait for fig first"] },
  { about: "accept 2", labels: ["Reply to Bob", "Save it to disk"] },
  { about: "prepare 3", labels: ["Reject it", "Just promise", "Promise, report kiwi"] },
];

interface DeskProps {
  /** The messages to the learner's node. */
  readonly messages: readonly Traveler[];
  readonly width: number;
  readonly height: number;
}

/** Draws the desk from its top left corner, or a notice while there's nothing to decide. */
export function Desk({ messages, width, height }: DeskProps) {
  const { actionOn } = useEnvironment();
  const isOpen = (label: string) => actionOn({ type: "choice", label }) !== null;
  const counts = DECISIONS.map(({ labels }) => labels.filter(isOpen).length);
  const { about, labels } = DECISIONS[counts.indexOf(Math.max(...counts))]!;
  const message = messages.findLast(({ label }) => label.startsWith(about));
  if (!message || !labels.some(isOpen))
    return (
      <Text
        x={width / 2}
        y={height / 2}
        text="You can’t see the jars from here."
        hue="gray"
        size={16}
      />
    );
  const isWide = width > 500;
  const inbox = isWide ? 200 : 98;
  const pitch = (width - inbox) / labels.length;
  const half = isWide ? 66 : 40;
  return (
    <>
      {labels.map((label, i) => (
        <At key={label} x={inbox + (i + 0.5) * pitch} opacity={isOpen(label) ? 1 : 0.4}>
          <Clickable
            subject={{ type: "choice", label }}
            x={3 - pitch / 2}
            y={5}
            width={pitch - 8}
            height={height - 10}
          >
            <Emblem name={EMBLEMS[label]} y={isWide ? 38 : 24} size={isWide ? 44 : 28} />
            <Text y={height - 23} text={label} max={pitch - 18} size={isWide ? 15 : 13} />
          </Clickable>
        </At>
      ))}
      <At x={inbox / 2 - 3} y={height / 2}>
        <Token choices={labels} x={-half} y={-26} width={2 * half} height={52}>
          <Chip {...chipOf(message)} max={2 * half - 14} size={isWide ? 15 : 13} />
        </Token>
      </At>
    </>
  );
}
