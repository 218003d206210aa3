import {
  Clock3,
  Copy,
  Drama,
  Hand,
  Heart,
  MoveHorizontal,
  Pause,
  Power,
  Scissors,
  Send,
  Settings2,
  Snail,
  Split,
  Timer,
  Waves,
  X,
  Zap,
} from "lucide-react";
import type { LucideIcon } from "lucide-react";
import { useLab } from "../../components/lab-context.ts";
import { seconds } from "../times.ts";
import type { InterventionGroup } from "./span.ts";
import styles from "./Timeline.module.css";

const ICONS: Readonly<Record<string, LucideIcon>> = {
  crash: Zap,
  restart: Power,
  pause: Pause,
  resume: Power,
  cut: Scissors,
  stall: Timer,
  heal: Heart,
  partition: Split,
  set: Settings2,
  edit: Settings2,
  rule: Settings2,
  client: Send,
  clock: Clock3,
  drift: Clock3,
  fire: Clock3,
  slow: Snail,
  traitor: Drama,
  lie: Drama,
  hold: Hand,
  release: Hand,
  deliver: Hand,
  move: MoveHorizontal,
  delay: MoveHorizontal,
  duplicate: Copy,
  drop: X,
};

interface Props {
  readonly group: InterventionGroup;
  readonly left: string;
  /** Whether clicking the timeline mark jumps to its intervention. If false, the mark isn't interactive. */
  readonly isButton: boolean;
}

/**
 * Marks a group of interventions on the timeline with the icon of the most serious one. A count would look like the number
 * of a step, so several interventions appear as a stack. Clicking the mark jumps to the last one.
 */
export function InterventionMark({ group, left, isButton }: Props) {
  const lab = useLab();
  const [first, ...more] = group.actions;
  if (!first) return null;
  const faults = group.actions.filter(({ type: verb }) => !NEUTRAL.has(verb));
  const fault = faults.find(({ type: verb }) => !REPAIRS.has(verb));
  const tone = fault ? "fault" : faults.length > 0 ? "repair" : "neutral";
  const Icon = ICONS[(fault ?? faults[0] ?? first).type] ?? Waves;
  const texts = group.actions.map((action) => action.text);
  const last = group.actions.at(-1) ?? first;
  const look = {
    className: styles.mark,
    "data-tone": tone,
    "data-several": more.length > 0,
    style: { left },
  };
  if (!isButton)
    return (
      <span aria-hidden="true" {...look}>
        <Icon />
      </span>
    );
  return (
    <button
      type="button"
      {...look}
      aria-label={`${texts.join("; ")}, at ${seconds(group.at)}`}
      title={`${seconds(group.at)}\n${texts.join("\n")}`}
      onClick={() =>
        void (last.event === null
          ? lab.playbackControls.seek(last.at)
          : lab.playbackControls.visit(last.event))
      }
    >
      <Icon aria-hidden="true" />
    </button>
  );
}

const REPAIRS: ReadonlySet<string> = new Set(["heal", "restart", "resume", "release"]);
const NEUTRAL: ReadonlySet<string> = new Set(["client", "fire", "set", "edit"]);
