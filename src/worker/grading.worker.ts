/** A worker that grades a design on one seed. The page cancels it by terminating it. */
import { challengeById } from "../sandbox/content/challenges.ts";
import { gradeRun } from "../sandbox/grading/grade.ts";
import type { GradingCall, GradingReply } from "./messages/grading.ts";

const send = (reply: GradingReply): void => self.postMessage(reply);

self.addEventListener(
  "message",
  ({ data: { challenge, design, seed } }: MessageEvent<GradingCall>) => {
    const run = gradeRun(challengeById(challenge)!, design, seed, (fraction) =>
      send({ type: "progress", fraction }),
    );
    send({ type: "graded", run });
  },
);
