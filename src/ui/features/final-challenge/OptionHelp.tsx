import type { PlanOption } from "../../../worker/messages/plan.ts";
import styles from "./Plan.module.css";

interface Props {
  readonly options: readonly PlanOption[];
  readonly chosen: number;
}

/** Says what the chosen option does. The other options' help takes up room, so that the controls below hold still. */
export function OptionHelp({ options, chosen }: Props) {
  if (options.every(({ help }) => help === "")) return null;
  return (
    <p className={styles.help}>
      {options.map(({ help }, option) => (
        <span key={option} data-hidden={option !== chosen}>
          {help}
        </span>
      ))}
    </p>
  );
}
