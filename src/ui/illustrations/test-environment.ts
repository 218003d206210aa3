import type { Run } from "../store/run.ts";
import type { Environment } from "./kit/drawing.ts";

/** Returns the environment of a student's lesson, for tests that draw without a browser. Text widths are estimates. */
export function testEnvironment(shown: Run): Environment {
  return {
    measure: (text, size) => 0.55 * size * text.length,
    measureAsWritten: (text, size) => 0.55 * size * text.length,
    nameOf: (id) => id,
    faceOf: () => undefined,
    nodeOf: (id) => shown.nodes.get(id),
    isCut: () => false,
    isCutEitherWay: () => false,
    isIntroduced: () => false,
    actionOn: () => null,
    isOffered: () => false,
    dialFor: () => null,
    emblemUrl: (name) => name,
    isForChild: false,
    isLab: false,
    you: null,
  };
}
