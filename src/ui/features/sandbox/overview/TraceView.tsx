import { ArrowLeft } from "lucide-react";
import { useEffect, useRef } from "react";
import { explainFailure } from "../../../../sandbox/content/diagnosis/failures.ts";
import type { Leveled } from "../../../../sandbox/content/diagnosis/finding.ts";
import { explainAnomaly } from "../../../../sandbox/content/diagnosis/wrong-results.ts";
import { componentOfNode, type Design } from "../../../../sandbox/design/design.ts";
import { renameFor } from "../../../../sandbox/design/names.ts";
import { plural } from "../../../../sim/text/plural.ts";
import type { Anomaly, RequestTrace } from "../../../../worker/messages/index.ts";
import { textFor } from "../../../../worker/messages/level.ts";
import { Button } from "../../../components/Button.tsx";
import { useLab, usePage, useRun } from "../../../components/lab-context.ts";
import type { Traced, TraceSubject } from "../../../store/slices/sandbox.ts";
import { getTraces } from "../../../store/traces.ts";
import { colors } from "../../scenes/figures/colors.ts";
import { Spans } from "../../scenes/figures/Spans.tsx";
import { seconds } from "../../times.ts";
import { FindingBody } from "./Diagnosis.tsx";
import styles from "./Overview.module.css";
import { duration, PHASES, waterfallOf } from "./waterfall.ts";

const TITLES: Readonly<Record<Exclude<TraceSubject["type"], "anomaly"> | Anomaly, Leveled>> = {
  typical: { five: "An ordinary trip", student: "A typical request" },
  slow: { five: "A slow trip", student: "A slow request" },
  failed: { five: "A trip that went wrong", student: "A failed request" },
  message: { five: "This note’s trip", student: "This message’s request" },
  "lost-writes": { five: "The first lost note", student: "The first lost write" },
  "stale-reads": { five: "The first old answer", student: "The first stale read" },
  "double-charges": { five: "The first to pay twice", student: "The first double charge" },
  oversold: { five: "The first sale too many", student: "The first oversold item" },
};

const OPERATIONS: Readonly<Record<RequestTrace["operation"]["f"], Leveled>> = {
  read: { five: "asked about", student: "read" },
  write: { five: "wanted to change", student: "wrote" },
  take: { five: "tried to buy", student: "tried to buy" },
  append: { five: "sent something for", student: "sent a payment or message for" },
};

/** Shows one request's path as a waterfall, in place of the overview. */
export function TraceView({
  design,
  traced,
}: {
  readonly design: Design;
  readonly traced: Traced;
}) {
  const lab = useLab();
  const level = usePage((page) => page.level);
  const { subject, phase, trace } = traced;
  const section = useRef<HTMLElement>(null);
  useEffect(() => {
    section.current?.querySelector("h2")?.focus({ preventScroll: true });
  }, [subject]);
  useEffect(() => {
    section.current?.scrollIntoView({ block: "start" });
  }, [subject, phase]);
  return (
    <section
      ref={section}
      aria-label="Trace"
      aria-busy={phase !== "ready"}
      className={styles.trace}
    >
      <header>
        <h2 tabIndex={-1}>
          {textFor(level, TITLES[subject.type === "anomaly" ? subject.anomaly : subject.type])}
        </h2>
        <Button onClick={getTraces(lab).close}>
          <ArrowLeft aria-hidden="true" />
          Back
        </Button>
      </header>
      {subject.type === "anomaly" && (
        <p className={styles.example}>{renameFor(design, "generated")(subject.text)}</p>
      )}
      {phase !== "ready" ? (
        <p role="status" className={styles.quiet}>
          {phase === "loading" ? "Finding the request…" : "Replaying it in slow motion…"}
        </p>
      ) : trace ? (
        <Path design={design} trace={trace} subject={subject} />
      ) : (
        <p className={styles.quiet}>
          {subject.type === "message"
            ? "This message isn’t part of one user’s request. Heartbeats and replication serve the whole system."
            : "No request has been served recently."}
        </p>
      )}
    </section>
  );
}

interface PathProps {
  readonly design: Design;
  readonly trace: RequestTrace;
  readonly subject: TraceSubject;
}

function Path({ design, trace, subject }: PathProps) {
  const level = usePage((page) => page.level);
  const isChild = level === "five";
  const { operation, spans, omitted } = trace;
  const { start, end, outcome, failure } = spans[0]!;
  const isAhead = useRun((run) => run.time < end);
  const took = duration(end - start);
  const ending = {
    ok: `got an answer after ${took}`,
    failed: `${isChild ? "it went wrong" : "the request failed"} after ${took}`,
    open: `was still waiting after ${took}`,
  }[outcome];
  const status = useRun((run) => run.status)!;
  const finding =
    subject.type === "anomaly"
      ? status.anomalies[subject.anomaly].count > 0 &&
        explainAnomaly({ design, status }, subject.anomaly)
      : failure && {
          ...explainFailure(design, failure.reason, componentOfNode(failure.node)),
          suggestion: null,
        };
  return (
    <>
      <p>
        {`At ${seconds(start, 2)}, ${isChild ? "somebody" : "a user"} ${textFor(level, OPERATIONS[operation.f])} `}
        <code>{operation.key}</code>
        {`${outcome === "failed" ? "," : ""} and ${ending}.`}
        {isAhead && " The playhead isn’t there yet, so this is how it ends if you change nothing."}
      </p>
      <div className={styles.waterfall}>
        <Spans figure={waterfallOf(design, trace, isChild)} format={duration} />
        {omitted > 0 && (
          <p className={styles.quiet}>
            {plural(omitted, "And {n} more call", "And {n} more calls")}
          </p>
        )}
        <ul aria-label="Legend" className={styles.legend}>
          {Object.entries(PHASES).map(([type, phase]) => (
            <li key={type} style={colors(phase)}>
              {phase.words[isChild ? 0 : 1]}
            </li>
          ))}
          <li data-thin>{isChild ? "on the way" : "in transit or silent"}</li>
        </ul>
      </div>
      {finding && (
        <div>
          <FindingBody finding={finding} />
        </div>
      )}
    </>
  );
}
