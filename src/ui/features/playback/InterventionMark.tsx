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

/** Marks a group of interventions on the timeline. Clicking the mark jumps to the last one. */
export function InterventionMark({ group, left, isButton }: Props) {
  const lab = useLab();
  const [first, ...more] = group.actions;
  if (!first) return null;
  const Icon = ICONS[first.type] ?? Waves;
  const faults = group.actions.filter(({ type: verb }) => !NEUTRAL.has(verb));
  const isRepair = faults.every(({ type: verb }) => REPAIRS.has(verb));
  const tone = faults.length === 0 ? "neutral" : isRepair ? "repair" : "fault";
  const texts = group.actions.map((action) => action.text);
  const last = group.actions.at(-1) ?? first;
  const face = more.length === 0 ? <Icon aria-hidden="true" /> : group.actions.length;
  if (!isButton)
    return (
      <span aria-hidden="true" className={styles.mark} data-tone={tone} style={{ left }}>
        {face}
      </span>
    );
  return (
    <button
      type="button"
      className={styles.mark}
      data-tone={tone}
      style={{ left }}
      aria-label={`${texts.join("; ")}, at ${seconds(group.at)}`}
      title={`${seconds(group.at)}\n${texts.join("\n")}`}
      onClick={() =>
        void (last.event === null
          ? lab.playbackControls.seek(last.at)
          : lab.playbackControls.visit(last.event))
      }
    >
      {face}
    </button>
  );
}

const REPAIRS: ReadonlySet<string> = new Set(["heal", "restart", "resume", "release"]);
const NEUTRAL: ReadonlySet<string> = new Set(["client", "fire", "set", "edit"]);
