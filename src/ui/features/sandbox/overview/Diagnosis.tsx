import { ChevronRight } from "lucide-react";
import { findLesson } from "../../../../lessons/catalog/lessons.ts";
import type {
  Explanation,
  Finding,
  Suggestion,
} from "../../../../sandbox/content/diagnosis/finding.ts";
import type { Design } from "../../../../sandbox/design/design.ts";
import type { Status } from "../../../../worker/messages/frame.ts";
import { textFor } from "../../../../worker/messages/level.ts";
import { Button } from "../../../components/Button.tsx";
import { useLab, usePage } from "../../../components/lab-context.ts";
import { getDesigns } from "../../../store/designs.ts";
import { linkToScene } from "../../../store/routes.ts";
import { Announcer } from "../../caption/Announcer.tsx";
import styles from "./Overview.module.css";
import { useDiagnosis } from "./use-diagnosis.ts";

/** The pane lists at most this many findings below the main one. */
const MAX_OTHERS = 4;

const TONES: Readonly<Record<Finding["rank"], "failing" | "degraded" | "working" | "plain">> = {
  damage: "failing",
  outage: "failing",
  storm: "failing",
  bottleneck: "failing",
  overload: "failing",
  failures: "failing",
  cache: "degraded",
  backlog: "degraded",
  fault: "degraded",
  "wrong-results": "degraded",
  strain: "degraded",
  summary: "working",
  idle: "plain",
  note: "plain",
};

/** Explains the most important finding, and lists the others as headlines that open. */
export function Diagnosis({
  design,
  status,
}: {
  readonly design: Design;
  readonly status: Status;
}) {
  const level = usePage((page) => page.level);
  const [main, ...others] = useDiagnosis(design, status) as [Finding, ...Finding[]];
  const headline = textFor(level, main.title);
  return (
    <section aria-label="Right now" className={styles.now}>
      <h2>Right now</h2>
      <h3 data-tone={TONES[main.rank]}>{headline}</h3>
      <FindingBody finding={main} />
      {others.length > 0 && (
        <div className={styles.others}>
          {others.slice(0, MAX_OTHERS).map((finding) => (
            <details key={finding.topic}>
              <summary data-tone={TONES[finding.rank]}>
                <span>{textFor(level, finding.title)}</span>
                <ChevronRight aria-hidden="true" />
              </summary>
              <FindingBody finding={finding} />
            </details>
          ))}
          {others.length > MAX_OTHERS && <p>{`And ${others.length - MAX_OTHERS} more`}</p>}
        </div>
      )}
      <Announcer text={headline} />
    </section>
  );
}

/** A finding's explanation, its lesson, and what to try. */
export function FindingBody({ finding }: { readonly finding: Explanation }) {
  const level = usePage((page) => page.level);
  // A challenge has its own hints, and a button that solves it would spoil them.
  const isChallenge = usePage((page) => page.designSource?.type === "challenge");
  const lesson = finding.lesson === null ? null : findLesson(finding.lesson);
  return (
    <>
      <p>{textFor(level, finding.text)}</p>
      {lesson && (
        <a className={styles.lesson} href={linkToScene(lesson.id, null)}>
          {`Lesson: ${lesson.title}`}
        </a>
      )}
      {finding.suggestion && !isChallenge && <TryThis suggestion={finding.suggestion} />}
    </>
  );
}

function TryThis({ suggestion: { text, type, lines } }: { readonly suggestion: Suggestion }) {
  const lab = useLab();
  const words = textFor(
    usePage((page) => page.level),
    text,
  );
  const apply = (): Promise<unknown> =>
    type === "edit"
      ? getDesigns(lab).edit(lines)
      : lab.interventions.tryIntervene(lines.join("; "));
  return (
    <div className={styles.try}>
      <p>{words}</p>
      <Button variant="act" aria-description={words} onClick={() => void apply()}>
        Try it
      </Button>
    </div>
  );
}
