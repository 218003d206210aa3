/** Lets the learner change a final challenge's plan in its picture. */
import { Check, Pointer } from "lucide-react";
import { openQuestions, type PlanQuestion } from "../../../worker/messages/plan.ts";
import type { Environment, Subject } from "../../illustrations/kit/drawing.ts";
import { Emblem } from "../../illustrations/kit/Props.tsx";
import { Thumb } from "../../illustrations/kit/Thumb.tsx";
import type { ChallengePlayer } from "../../store/challenge-player.ts";
import { Badge } from "../scenes/figures/Badge.tsx";
import { handleValues, optionAfterClick } from "./plan-gestures.ts";

/** Returns the ways that a `click` directive can name a subject. */
function namesOf(subject: Subject): readonly string[] {
  if (subject.type === "link")
    return [`${subject.from}-${subject.to}`, `${subject.to}-${subject.from}`];
  if (subject.type === "node") return [subject.id];
  return subject.type === "choice" ? [subject.label] : [];
}

/** Marks a node that the chosen option acts on, because its effect may not show until the plan runs. */
function stickerOn(node: string, { options, icon, isTimed }: PlanQuestion, chosen: number) {
  const option = options[chosen]!;
  if (!option.subjects.includes(node) || (isTimed && option.lines.length === 0)) return null;
  const emblem = icon ?? option.icon;
  const hasVariants = options.filter(({ subjects }) => subjects.includes(node)).length > 1;
  if (!hasVariants || emblem === null) return <Badge icon={Check} />;
  return (
    <>
      <circle r={14} strokeWidth={2} style={{ fill: "var(--raised)", stroke: "var(--act)" }} />
      <Emblem name={emblem} size={20} />
    </>
  );
}

/** Returns the actions and the dials of the picture's controls. They exist only for unlocked questions, while the learner is planning. */
export function planControls(player: ChallengePlayer): Partial<Environment> {
  const { plan, phase, unlocked } = player.state.getState();
  const isPlanning = phase === "planning";
  const open = isPlanning ? openQuestions(player.challenge, unlocked) : [];
  return {
    isChallenge: true,
    isPlanning,
    plan,
    actionOn(subject) {
      for (const [i, question] of open)
        for (const name of namesOf(subject)) {
          const next = optionAfterClick(question, plan[i]!, name);
          if (next === null) continue;
          const { subjects } = question.options[plan[i]!]!;
          // A link that the plan has changed may have a mark in the middle, so it gets an outline instead.
          const hasBadge = subject.type === "link" && !subjects.includes(name);
          return {
            label: `${question.label}: ${question.options[next]!.label}`,
            run: () => void player.choose(i, next),
            isQuiet: hasBadge,
            handle: hasBadge && <Badge icon={Pointer} />,
            sticker: subject.type === "node" && stickerOn(name, question, plan[i]!),
          };
        }
      return null;
    },
    dialFor(setting) {
      const found = open.find(([, { handle }]) => handle === setting);
      if (!found) return null;
      const [i, question] = found;
      const values = handleValues(question);
      const value = values[plan[i]!]!;
      if (Number.isNaN(value)) return null;
      return {
        label: question.label,
        stops: values.filter((one) => !Number.isNaN(one)).toSorted((a, b) => a - b),
        value,
        Thumb,
        isLive: true,
        format: (stop) => question.options[values.indexOf(stop)]!.label,
        // A key can start the run in the middle of a drag.
        set: async (stop) =>
          player.state.getState().phase === "planning" && player.choose(i, values.indexOf(stop)),
      };
    },
  };
}
