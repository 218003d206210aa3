import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

const ISOLATION = ["serializable", "snapshot-isolation", "read-committed", "read-uncommitted"];
const DATA = ["rows", "rows", "documents", "document"];

testLesson(scenario, {
  settings: (seed) => ({ isolation: ISOLATION[seed % 4]!, data: DATA[(seed >> 2) % 4]! }),
});
