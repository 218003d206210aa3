import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

const ISOLATION = [
  "serializable",
  "snapshot-isolation",
  "repeatable-read",
  "read-committed",
  "read-uncommitted",
];
const DATA = ["rows", "rows", "documents", "document"];

testLesson(scenario, {
  settings: (seed) => ({ isolation: ISOLATION[seed % 5]!, data: DATA[(seed >> 2) % 4]! }),
});
