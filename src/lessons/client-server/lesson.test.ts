import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

testLesson(scenario, {
  settings: (seed) => ({
    load: ["30%", "50%", "60%", "90%"][seed % 4]!,
    timeout: ["4s", "1s", "2s", "20s"][(seed >> 2) % 4]!,
  }),
});
