import { use } from "react";
import type { Explanation, StoryStep, DescribedCause } from "../../../worker/messages/searching.ts";
import { useLab, useWording } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import { seconds } from "../times.ts";
import styles from "./Why.module.css";

interface WhyProps {
  readonly explanation: Explanation;
  /** Called when the user clicks one of the events listed in the explanation, to jump to it. */
  readonly onShow: (fact: StoryStep) => void;
  /** Called after the user opens a replay in which the cause of the violation is removed. */
  readonly onDone?: () => void;
}

/**
 * Explains a violation by showing its cause and the conflicting events. A button replays the run without that cause.
 */
export function Why({ explanation: { causes, facts }, onShow, onDone }: WhyProps) {
  const lab = useLab();
  const wording = useWording();
  const [main, ...others] = causes;
  const watch = async ({ script }: DescribedCause): Promise<void> => {
    const from = Math.max(0, (facts[0]?.at ?? 0) - LEAD_IN);
    const pending = lab.loader.beginOpen();
    if ((await pending.open({ script, from: "start" })) || pending.hasLeft()) return;
    onDone?.();
    await lab.playbackControls.seek(from);
    lab.playbackControls.play();
  };
  return (
    <div className={styles.why}>
      <p className={styles.cause}>
        {main
          ? main[wording]
          : "There’s no single cause. The guarantee is still violated if you remove any one fault."}
      </p>
      {facts.length > 0 && (
        <ol>
          {facts.map((fact) => (
            <li key={fact.event}>
              <button type="button" onClick={() => onShow(fact)}>
                <time>{seconds(fact.at, 2)}</time>
                <span>{fact[wording]}</span>
              </button>
            </li>
          ))}
        </ol>
      )}
      {main && (
        <Button variant="act" onClick={() => void watch(main)}>
          {main.type === "rule" ? "Replay with this rule on" : "Replay without this fault"}
        </Button>
      )}
      {others.length > 0 && (
        <p className={styles.others}>
          {`The guarantee would also hold without ${others.length > 1 ? "any one of these" : "this"}: ${others.map((other) => other[wording]).join(" ")}`}
        </p>
      )}
    </div>
  );
}

/** The replay starts this long before the first event in the explanation, in simulated µs. */
const LEAD_IN = 1_000_000;

/** Renders `Why` once the explanation has been computed, and suspends until then. */
export function AsyncWhy({
  pending,
  ...rest
}: Omit<WhyProps, "explanation"> & { readonly pending: Promise<Explanation> }) {
  return <Why explanation={use(pending)} {...rest} />;
}
