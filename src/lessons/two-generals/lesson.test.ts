import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

testLesson(scenario, {
  settings: (seed) => ({
    confirmations: ["1", "0", "2", "3", "5", "10"][seed % 6]!,
    copies: ["1", "2", "3", "10"][seed % 4]!,
  }),
});
