/** Connects an illustration to the page: its display names, its run, and the open exercise or role-play. */
import { useContext, useEffect, useReducer } from "react";
import { useStore } from "zustand";
import { namesAt } from "../../../../worker/messages/names.ts";
import { siteUrl } from "../../../components/address.ts";
import { useLab, usePage } from "../../../components/lab-context.ts";
import { NamesContext } from "../../../components/names-context.ts";
import type { Subject, Environment } from "../../../illustrations/kit/drawing.ts";
import { forgetTextWidths, measureText } from "../../../illustrations/kit/measure-text.ts";
import { progress } from "../../../store/progress.ts";
import type { Run } from "../../../store/run.ts";
import { withWrongAnswers, wrongAnswersIn } from "../../overlays/wrong-answers.ts";
import { useLessonPlayer } from "../use-lesson-player.ts";
import { movesCode, planCode } from "./picture-code.ts";
import { useDials } from "./use-dials.ts";

/** Renders the component again when a font has loaded, because text then has other widths. */
function useFontChanges(): void {
  const [, rerender] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    const remeasure = (): void => {
      forgetTextWidths();
      rerender();
    };
    document.fonts.addEventListener("loadingdone", remeasure);
    return () => document.fonts.removeEventListener("loadingdone", remeasure);
  }, []);
}

/**
 * Returns what the kit needs. In a role-play, `deciding` is the learner's node until the current choice is made, and
 * `willDecide` is that node until the last one is.
 */
export function usePageEnvironment(
  run: Run,
): [Environment, deciding: string | null, willDecide: string | null] {
  useFontChanges();
  const rename = useContext(NamesContext);
  const manifest = usePage((page) => page.manifest);
  const level = usePage((page) => page.level);
  const staged = usePage((page) => page.staged);
  const lab = useLab();
  const player = useLessonPlayer();
  const {
    id: lessonId,
    lesson,
    scene,
    part,
    role,
    settled,
    exercise,
    challenge,
  } = useStore(player.state);
  const code = useStore(movesCode);
  const planning = useStore(planCode);
  const dialFor = useDials(run);
  const rolePlay = role ? lesson?.scenes[scene]?.rolePlay : undefined;
  const isAsking = player.role?.isAsking === true;
  const isChoosing = isAsking && settled && !player.role!.wantsTyping;
  const offered = isChoosing ? (rolePlay?.decisions[role!.decision]?.choices ?? []) : [];
  const names = namesAt(manifest, level);
  const isForChild = level === "five";
  const you = rolePlay?.you ?? null;
  const nodes = withWrongAnswers(
    run.nodes,
    wrongAnswersIn(run, staged ? (staged.flags ?? []) : null),
  );
  const actionOn = (subject: Subject): ReturnType<Environment["actionOn"]> => {
    const label = subject.type === "choice" ? subject.label : subject.type === "node" && subject.id;
    const choice = offered.findIndex(({ text }) => text === label);
    if (label && choice >= 0 && !role!.tried.at(-1)!.includes(choice))
      return { label: `Choose ${label}`, run: () => void player.role!.choose(choice) };
    const playing = player.exercise?.playing;
    // Beside the canvas, a picture isn't the place for moves.
    if (!playing || !code || subject.type === "choice" || !staged?.shows) return null;
    return code.moveOn(subject, { lab, run, playing, isSolved: exercise?.status?.met != null });
  };
  const isCut = (from: string, to: string): boolean =>
    run.network.cut.some((link) => link.from === from && link.to === to);
  const environment: Environment = {
    measure: (text, size, weight = 680) => measureText(rename(text), size, weight),
    measureAsWritten: (text, size) => measureText(text, size, 680),
    nameOf: (id) => names?.nameOf(id) ?? id,
    faceOf: (id) => names?.faceOf?.(id),
    nodeOf: (id) => nodes.get(id),
    emblemUrl: (name) =>
      siteUrl(`emblems/${(isForChild && manifest?.childNames?.[`emblem ${name}`]) || name}.svg`),
    isIntroduced: (id) => staged?.light?.introduces === true && staged.light.nodes.includes(id),
    isForChild,
    isLab: false,
    you,
    isCut,
    isCutEitherWay: (a, b) => isCut(a, b) || isCut(b, a),
    actionOn,
    isOffered: (label) => offered.some(({ text }) => text === label),
    dialFor,
    onSolved() {
      const beat = lesson?.scenes[scene]?.parts[part];
      if (beat?.type === "beat" && beat.isPuzzle)
        progress.done({ lesson: lessonId!, what: "puzzle", id: String(scene + 1) });
    },
    ...(challenge && planning?.planControls(challenge)),
  };
  const hasMore = rolePlay?.decisions[role!.decision + 1] !== undefined;
  return [environment, isAsking ? you : null, isAsking || hasMore ? you : null];
}
