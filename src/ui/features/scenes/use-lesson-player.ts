import { getLessonPlayer, type LessonPlayer } from "../../store/lesson-player.ts";
import { useLab } from "../../components/lab-context.ts";

export function useLessonPlayer(): LessonPlayer {
  return getLessonPlayer(useLab());
}
