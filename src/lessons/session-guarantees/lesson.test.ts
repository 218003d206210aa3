import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

testLesson(scenario, {
  settings: (seed) => ({
    servers: seed % 2 === 0 ? "5" : "3",
    spreading: ["1", "10", "60"][seed % 3]!,
  }),
});
