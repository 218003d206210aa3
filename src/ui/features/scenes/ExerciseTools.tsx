import { Check, Send } from "lucide-react";
import { Fragment, useEffect, useRef } from "react";
import { ACTION_ICONS } from "../../components/action-icons.ts";
import { Button } from "../../components/Button.tsx";
import { ChildWords } from "../../components/ChildWords.tsx";
import { useLab, useRun } from "../../components/lab-context.ts";
import { lazy } from "../../components/lazy.tsx";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";
import { Switch } from "../../components/Switch.tsx";
import type { Playing } from "../../store/exercise-moves.ts";
import { clientRequests } from "../../store/scripts.ts";
import { Parameters } from "../controls/Parameters.tsx";
import { ClientForm } from "../inspect/ClientForm.tsx";
import styles from "./Exercise.module.css";
import { instructionsOf, liesInPicture } from "./exercise-instructions.ts";
import { useLinkClicks } from "../../illustrations/kit/use-link-clicks.ts";
import { useAttemptEvents } from "./use-attempt-events.ts";

const Dials = lazy(() => import("./Dials.tsx").then((file) => ({ default: file.Dials })));
const LieForm = lazy(() =>
  import("../inspect/LieForm.tsx").then((file) => ({ default: file.LieForm })),
);

/** Shows a card for each of an exercise's tools: a control, or the instruction for using the tool on the canvas. */
export function ExerciseTools({ playing }: { readonly playing: Playing }) {
  const lab = useLab();
  const { exercise, manifest, isChild } = playing;
  const { tools } = exercise;
  const rules = useRun((run) => run.settings.rules);
  const box = useRef<HTMLDivElement>(null);
  const instructions = instructionsOf(playing);
  const usesCanvas = instructions.length > 0;
  useLinkClicks();
  // Move the focus so that the next Tab press reaches the first tool.
  useEffect(() => {
    (usesCanvas ? document.getElementById("stage") : box.current)?.focus({ preventScroll: true });
  }, [usesCanvas]);
  const parameters = manifest.parameters
    .filter(({ id }) => named(tools, "set").includes(id))
    .map((parameter) => {
      const only = exercise.choices?.find((choice) => choice.parameter === parameter.id)?.values;
      return {
        ...parameter,
        values: parameter.values.filter(({ value }) => only?.includes(value) ?? true),
      };
    });
  // If the solution heals one link, healing them all is only a trap.
  const healsAll = !exercise.solution.some((line) => / heal \S/.test(line));
  const switches = manifest.rules.filter(({ id }) => named(tools, "rule").includes(id));
  const act = (line: string): void => void lab.interventions.tryIntervene(line);
  return (
    <div ref={box} tabIndex={-1} role="group" aria-label="Tools" className={styles.tools}>
      {parameters.length + switches.length > 0 && (
        <div className={styles.controls}>
          <ChildWords>
            <Parameters parameters={parameters} roomy={false} explained={!isChild} />
          </ChildWords>
          {switches.map(({ id, label, eli5 }) => (
            <Fragment key={id}>
              <ChildWords>
                <Switch
                  guards
                  on={rules[id] !== false}
                  onChange={(on) => act(`rule ${id} ${on ? "on" : "off"}`)}
                >
                  {label}
                </Switch>
              </ChildWords>
              {isChild && <p>{eli5}</p>}
            </Fragment>
          ))}
        </div>
      )}
      {instructions.map(({ type, text, divides }) => {
        const Icon = ACTION_ICONS[type];
        return (
          <div key={text} className={styles.instruction}>
            <Icon aria-hidden="true" />
            <p>{text}</p>
            {type === "heal" && healsAll && (
              <Button onClick={() => act("heal")}>
                {isChild ? "Fix every line" : "Heal all links"}
              </Button>
            )}
            {divides && (
              <Button onClick={() => lab.overlays.setOverlay("partition")}>
                {isChild ? "Pick sides…" : "Pick nodes…"}
              </Button>
            )}
          </div>
        );
      })}
      <ChildWords>
        {tools.some((tool) => tool.startsWith("client")) && <Requests playing={playing} />}
        {!liesInPicture(exercise) && tools.some((tool) => tool.split(" ")[0] === "lie") && (
          <div className={styles.controls}>
            <LazyBoundary>
              <LieForm only={named(tools, "lie").flatMap((words) => words.split(" "))} />
            </LazyBoundary>
          </div>
        )}
        <div className={styles.controls}>
          <LazyBoundary>
            <Dials tools={tools} />
          </LazyBoundary>
        </div>
      </ChildWords>
    </div>
  );
}

/** Shows a button for each request that the exercise lists, or a form if it lists none. */
function Requests({ playing }: { readonly playing: Playing }) {
  const lab = useLab();
  const { exercise, manifest, cast } = playing;
  const nodes = manifest.nodes.filter(({ id }) => cast.includes(id));
  const offered = exercise.requests;
  if (offered)
    return (
      <div className={styles.requests}>
        {[...new Set(offered.map(({ client }) => client))].map((id) => (
          <div key={id} role="group" aria-label={`Requests from ${id}`}>
            <b>{cast.includes(id) && id}</b>
            <div>
              {offered
                .filter(({ client }) => client === id)
                .map(({ label, line }) => (
                  <Button
                    key={line}
                    variant="act"
                    onClick={() => void lab.interventions.tryIntervene(line)}
                  >
                    <SentMark line={line} />
                    {label}
                  </Button>
                ))}
            </div>
          </div>
        ))}
      </div>
    );
  const operations = named(exercise.tools, "client");
  const requests = clientRequests(exercise.solution, manifest.operations);
  const needed = requests.map(({ client }) => client);
  const clients = manifest.nodes
    .filter(({ id, kind }) => kind === "client" && (cast.includes(id) || needed.includes(id)))
    .map(({ id }) => id);
  const servers = nodes.filter(({ kind }) => kind !== "client").map(({ id }) => id);
  return (
    <div className={styles.controls}>
      <ClientForm
        clients={clients}
        only={operations.length > 0 ? operations : null}
        exercise={{
          keys: requests.map(({ key }) => key),
          values: requests
            .map(({ value }) => value)
            .filter((value) => !exercise.title.includes(value)),
          servers: requests.some(({ via }) => via !== null) ? servers : [],
        }}
      />
    </div>
  );
}

/** Shows whether the attempt includes a request, because a paused picture may not show it yet. */
function SentMark({ line }: { readonly line: string }) {
  const isSent = useAttemptEvents()?.moves.some(({ text }) => text === line);
  return isSent ? <Check aria-hidden="true" data-sent /> : <Send aria-hidden="true" />;
}

/** Returns what follows a verb in each of the tools that start with it. */
function named(tools: readonly string[], verb: string): readonly string[] {
  return tools.flatMap((tool) =>
    tool.startsWith(`${verb} `) ? [tool.slice(verb.length + 1)] : [],
  );
}
