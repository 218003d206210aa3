/** The parts of a picture that the learner can click, in an exercise, a role-play, or the lab. */
import type { KeyboardEvent, MouseEvent, ReactNode, SyntheticEvent } from "react";
import type { Point } from "./Arrow.tsx";
import { At } from "./At.tsx";
import { useEnvironment, type Subject } from "./drawing.ts";
import styles from "./kit.module.css";

interface ClickableProps {
  readonly subject: Subject;
  /** The clickable area, from its top left corner. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  /** Where a menu opens, if it would cover something important at the area's center. */
  readonly menuAt?: Point | undefined;
  /** Where the handle goes, if it would cover something important at the area's center. */
  readonly handleAt?: Point | undefined;
  readonly children?: ReactNode;
}

/** Returns the screen position of a point in the area's coordinates, or else of the area's center. */
function anchorOf({ currentTarget }: SyntheticEvent, point: Point | undefined) {
  if (point) {
    const matrix = (currentTarget as SVGGElement).getScreenCTM()!;
    const { x, y } = new DOMPoint(...point).matrixTransform(matrix);
    return { x, y };
  }
  const { left, top, width, height } = currentTarget.getBoundingClientRect();
  return { x: left + width / 2, y: top + height / 2 };
}

/**
 * Makes an area a button, with a blue outline, for as long as the learner can do something with its subject. The area
 * also glows while the opening card points out its node.
 */
export function Clickable({ subject, menuAt, handleAt, children, ...area }: ClickableProps) {
  const { actionOn, isIntroduced } = useEnvironment();
  const action = actionOn(subject);
  const button = action && {
    role: "button",
    tabIndex: 0,
    "aria-label": action.label,
    className: styles.clickable,
    onClick(event: MouseEvent<SVGGElement>): void {
      // After a mouse click, Space should play the run rather than repeat the click.
      if (event.detail > 0) event.currentTarget.blur();
      // A message can be inside its link's area.
      event.stopPropagation();
      action.run(anchorOf(event, menuAt));
    },
    onContextMenu(event: MouseEvent<Element>): void {
      if (!action.openMenu) return;
      event.preventDefault();
      event.stopPropagation();
      action.openMenu(anchorOf(event, menuAt));
    },
    onKeyDown(event: KeyboardEvent<Element>): void {
      if (event.key !== "Enter" && event.key !== " ") return;
      event.preventDefault();
      event.stopPropagation();
      action.run(anchorOf(event, menuAt));
    },
  };
  const [x, y] = handleAt ?? [area.x + area.width / 2, area.y + area.height / 2];
  return (
    <g data-subject={Object.values(subject).join(" ")} data-center={`${x} ${y}`} {...button}>
      {subject.type === "node" && isIntroduced(subject.id) && (
        <rect {...area} rx={14} className={styles.spotlight} data-introduced />
      )}
      {action && (
        <rect {...area} rx={10} className={styles.target} data-quiet={action.isQuiet}>
          <title>{action.label}</title>
        </rect>
      )}
      {action?.handle && (
        <At x={x} y={y}>
          {action.handle}
        </At>
      )}
      {children}
      {action?.sticker && (
        <At x={area.x + area.width - 12} y={area.y + 12}>
          {action.sticker}
        </At>
      )}
    </g>
  );
}

/** Makes a node clickable in the lab and the final challenge, but not in the lesson's exercises. */
export function LabNode({
  id,
  ...area
}: Omit<ClickableProps, "subject"> & { readonly id: string }) {
  const { isLab, isChallenge } = useEnvironment();
  return isLab || isChallenge ? (
    <Clickable subject={{ type: "node", id }} {...area} />
  ) : (
    area.children
  );
}
