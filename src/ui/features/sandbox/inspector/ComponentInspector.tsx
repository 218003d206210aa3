import { Trash2 } from "lucide-react";
import { findLesson } from "../../../../lessons/catalog/lessons.ts";
import { labelOf, type Component, type Design } from "../../../../sandbox/design/design.ts";
import { phraseFor, sentenceCase } from "../../../../sandbox/design/names.ts";
import { isService, KINDS } from "../../../../sandbox/design/kinds.ts";
import { quote } from "../../../../sandbox/design/text.ts";
import { warningsOf } from "../../../../sandbox/design/warnings.ts";
import { Button } from "../../../components/Button.tsx";
import { useLab, useRun } from "../../../components/lab-context.ts";
import { getDesigns } from "../../../store/designs.ts";
import { linkTo } from "../../../store/routes.ts";
import { formatRate, formatShare } from "../format.ts";
import { KindPicture } from "../KindPicture.tsx";
import { describeSteps } from "./describe-steps.ts";
import { Figures } from "./Figures.tsx";
import styles from "./Inspector.module.css";
import { InspectorFrame } from "./InspectorFrame.tsx";
import { Field, SettingField } from "./SettingField.tsx";
import { SettingList } from "./SettingList.tsx";
import { WireList } from "./WireList.tsx";

const LABEL = {
  label: "Label",
  help: "The text that the canvas shows for this component.",
  values: [],
};

interface Props {
  readonly design: Design;
  readonly component: Component;
}

/** Shows a component's live figures, settings, and wires. */
export function ComponentInspector({
  design,
  component,
  onClose,
}: Props & { readonly onClose: () => void }) {
  const lab = useLab();
  const { name, kind, values } = component;
  const info = KINDS[kind];
  const warning = warningsOf(design).find((one) => one.component === name);
  const lesson = findLesson(info.lesson);
  return (
    <InspectorFrame
      title={labelOf(component)}
      subtitle={info.label}
      picture={<KindPicture kind={kind} />}
      onClose={onClose}
    >
      <LiveFigures component={component} />
      {warning && (
        <p className={styles.warning}>{sentenceCase(`${phraseFor(component)} ${warning.text}`)}</p>
      )}
      <SettingList owner={name} table={info.settings} values={values}>
        <SettingField
          target={`${name}.label`}
          setting={LABEL}
          value={labelOf(component)}
          toWord={quote}
        />
        <Regions design={design} component={component} />
      </SettingList>
      {kind !== "region" && <WireList design={design} component={component} />}
      {isService(kind) && <Steps design={design} component={component} />}
      <section>
        <h3>About</h3>
        <p>{info.help}</p>
        <p>
          {info.cost > 0 && `Each machine costs $${info.cost} per hour. `}
          Scripts call it <code>{name}</code>.
        </p>
        {lesson && <a href={linkTo(lesson.id, null)}>{`Lesson: ${lesson.title}`}</a>}
      </section>
      <Button
        className={styles.delete ?? ""}
        onClick={() => void getDesigns(lab).remove({ type: "component", name })}
      >
        <Trash2 aria-hidden="true" />
        {`Delete ${labelOf(component)}`}
      </Button>
    </InspectorFrame>
  );
}

function LiveFigures({ component: { name, kind } }: Pick<Props, "component">) {
  const figures = useRun((run) => run.status?.recent.components[name]);
  if (!figures) return null;
  const { rate, utilization, waiting, hitRate, errorRate } = figures;
  return (
    <Figures
      figures={{
        [kind === "users" ? "requests" : "calls"]: formatRate(rate),
        ...(utilization !== null && { busy: formatShare(utilization) }),
        ...((utilization !== null || waiting > 0) && { waiting: String(waiting) }),
        ...(hitRate !== null && { hits: formatShare(hitRate) }),
        ...(kind !== "users" && { errors: formatShare(errorRate) }),
      }}
    />
  );
}

/** Lists the regions that a component can run in. For a region, it lists the components that it can hold. */
function Regions({ design, component }: Props) {
  const lab = useLab();
  const isRegion = component.kind === "region";
  const others = design.components.filter(({ kind }) => (kind === "region") !== isRegion);
  if (others.length === 0) return null;
  return (
    <Field
      label={isRegion ? "Holds" : "Regions"}
      help="A component in several regions spreads its machines over them in turn."
    >
      <div className={styles.checks}>
        {others.map((other) => {
          const [member, region] = isRegion ? [other, component.name] : [component, other.name];
          const isIn = member.regions.includes(region);
          const toggled = isIn
            ? member.regions.filter((one) => one !== region)
            : [...member.regions, region];
          const line = `set ${member.name}.region ${toggled.join("+") || "none"}`;
          return (
            <Button key={other.name} pressed={isIn} onClick={() => void getDesigns(lab).edit(line)}>
              {labelOf(other)}
            </Button>
          );
        })}
      </div>
    </Field>
  );
}

function Steps({ design, component }: Props) {
  return (["read", "write"] as const).map((request) => (
    <section key={request}>
      <h3>{`For a ${request}`}</h3>
      <ol>
        {describeSteps(design, component, request).map((sentence, i) => (
          // Two steps can have the same words.
          // oxlint-disable-next-line react/no-array-index-key
          <li key={i}>{sentence}</li>
        ))}
      </ol>
    </section>
  ));
}
