import type { RecordingFacts } from "../../../worker/messages/manifest.ts";
import text from "../explain/Explain.module.css";
import { usePage } from "../../components/lab-context.ts";
import { ScrollRegion } from "../../components/ScrollRegion.tsx";
import { OnRealSystem } from "./OnRealSystem.tsx";
import styles from "./Recording.module.css";
import { systemOf, describeTiming, keepUnitsTogether } from "./labels.ts";

/** Describes a recording: what was recorded, what was expected and observed, and how the simulation differs. */
export function About({ recording }: { readonly recording: RecordingFacts }) {
  const lesson = usePage((page) => page.lesson);
  const { title, date, what, guess, seen, settings, capture, thinned, differences } = recording;
  return (
    <ScrollRegion key={title} label="About this recording" className={text.explain}>
      <article className={`${text.text} ${styles.about}`}>
        <h2>{title || "A recording"}</h2>
        <p className={styles.system}>
          {systemOf(recording)}
          {date && `, recorded ${date}`}
        </p>
        {what && <p>{keepUnitsTogether(what)}</p>}
        <Section heading="Expected" paragraphs={[guess]} />
        <Section heading="Observed" paragraphs={[seen]} />
        {differences && <Differences {...differences} product={recording.product} />}
        {settings.length > 0 && (
          <>
            <h3>Settings</h3>
            <dl className={styles.settings}>
              {settings.map(([name, value]) => (
                <div key={name}>
                  <dt>{name}</dt>
                  <dd>{value}</dd>
                </div>
              ))}
            </dl>
          </>
        )}
        <Section
          heading="How it was captured"
          paragraphs={[capture, thinned, describeTiming(recording)]}
        />
      </article>
      {lesson !== null && <OnRealSystem lesson={lesson} except={title} />}
    </ScrollRegion>
  );
}

function Section(props: { readonly heading: string; readonly paragraphs: readonly string[] }) {
  const paragraphs = [...new Set(props.paragraphs)].filter((paragraph) => paragraph !== "");
  if (paragraphs.length === 0) return null;
  return (
    <>
      <h3>{props.heading}</h3>
      {paragraphs.map((paragraph) => (
        <p key={paragraph}>{keepUnitsTogether(paragraph)}</p>
      ))}
    </>
  );
}

type DifferencesProps = NonNullable<RecordingFacts["differences"]> & { readonly product: string };

function Differences({ rows, paragraphs, product }: DifferencesProps) {
  return (
    <>
      <h3>Compared with the simulation</h3>
      <table className={styles.differences}>
        <thead>
          <tr>
            <th scope="col">
              <span className="hidden">Metric</span>
            </th>
            <th scope="col">{product}</th>
            <th scope="col">Simulation</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ what, real, simulated }) => (
            <tr key={what}>
              <th scope="row">{what}</th>
              <td>{real}</td>
              <td>{simulated}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {paragraphs.map((paragraph) => (
        <p key={paragraph}>{keepUnitsTogether(paragraph)}</p>
      ))}
    </>
  );
}
