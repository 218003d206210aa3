import { ChevronRight } from "lucide-react";
import { useState } from "react";
import { explainFailure } from "../../../../sandbox/content/diagnosis/failures.ts";
import { componentOfNode, type Design } from "../../../../sandbox/design/design.ts";
import { nodeName, phraseForNode, sentenceCase } from "../../../../sandbox/design/names.ts";
import { numeral } from "../../../../sim/text/plural.ts";
import type { Status } from "../../../../worker/messages/frame.ts";
import { Button } from "../../../components/Button.tsx";
import { useLab, usePage } from "../../../components/lab-context.ts";
import { getTraces } from "../../../store/traces.ts";
import styles from "./Overview.module.css";

/** The number of reasons that are listed before “Show all.” */
const FEW = 4;

/** Offers traces of recent requests, and lists the reason for every request that has failed. */
export function Requests({ design, status }: { readonly design: Design; readonly status: Status }) {
  const traces = getTraces(useLab());
  const isChild = usePage((page) => page.level === "five");
  const [showsAll, setShowsAll] = useState(false);
  const { failures, served } = status.total;
  const [newest] = failures.toSorted((a, b) => b.latest.time - a.latest.time);
  return (
    <>
      <section aria-label="Trace a request">
        <h2>{isChild ? "Follow one note" : "Trace a request"}</h2>
        <div className={styles.choices}>
          <Button disabled={served === 0} onClick={() => void traces.showServed("typical")}>
            Typical
          </Button>
          <Button disabled={served === 0} onClick={() => void traces.showServed("slow")}>
            Slow
          </Button>
          <Button disabled={!newest} onClick={() => void traces.showFailed(newest!.latest)}>
            Failed
          </Button>
        </div>
      </section>
      {failures.length > 0 && (
        <section aria-label="Failed requests">
          <h2>{isChild ? "What went wrong so far" : "Failed requests so far"}</h2>
          <ul className={styles.failures}>
            {failures.slice(0, showsAll ? undefined : FEW).map((failure) => {
              const { reason, node, label, text, count, latest } = failure;
              return (
                <li key={`${reason} ${node}`}>
                  <button
                    type="button"
                    title="Trace the latest one"
                    onClick={() => void traces.showFailed(latest)}
                  >
                    <span>
                      {isChild
                        ? explainFailure(design, reason, componentOfNode(node)).title.five
                        : label}
                      <small>
                        {isChild
                          ? `It happened at ${nodeName(design, node)}.`
                          : sentenceCase(`${phraseForNode(design, node)} ${text}.`)}
                      </small>
                    </span>
                    <b>{numeral(count)}</b>
                    <ChevronRight aria-hidden="true" />
                  </button>
                </li>
              );
            })}
          </ul>
          {failures.length > FEW && (
            <button type="button" className={styles.link} onClick={() => setShowsAll(!showsAll)}>
              {showsAll ? "Show fewer" : `Show all ${failures.length} reasons`}
            </button>
          )}
        </section>
      )}
    </>
  );
}
