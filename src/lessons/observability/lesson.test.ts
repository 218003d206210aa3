import { SECOND } from "#sdk";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";
import { SERVICES } from "../../protocols/observability/shop.ts";

testLesson(scenario, {
  lasts: 7 * SECOND,
  quietFrom: 6 * SECOND,
  settings: (seed) => ({
    sampling: ["50%", "100%", "50%", "1%", "50%"][seed % 5]!,
    culprit: SERVICES[seed % 11] ?? "unknown",
    fault: seed % 7 === 0 ? "none" : "hidden",
    workload: seed % 50 === 0 ? "off" : "on",
  }),
});
