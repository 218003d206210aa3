import { readingOf, type LessonPlayer } from "../../store/reading.ts";
import { useLab } from "../lab-context.ts";

export function useReading(): LessonPlayer {
  return readingOf(useLab());
}
