import { lazy } from "../../components/lazy.tsx";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";
import { planCode } from "../scenes/figures/picture-code.ts";
import type { FinalChallengeProps } from "./FinalChallenge.tsx";

const FinalChallenge = lazy(async () => {
  const [file] = await Promise.all([import("./FinalChallenge.tsx"), planCode.fetch()]);
  return { default: file.FinalChallenge };
});

/** Loads the final challenge's card or controls when the learner starts it. */
export function LazyFinalChallenge(props: FinalChallengeProps) {
  return (
    <LazyBoundary
      fallback={props.part === "card" ? <p>Loading…</p> : <div data-loading-challenge />}
    >
      <FinalChallenge {...props} />
    </LazyBoundary>
  );
}
